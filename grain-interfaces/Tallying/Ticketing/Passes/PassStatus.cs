namespace Actors.Tallying;

/// <summary>Indicates whether a <see cref="PassCommand"/> was applied, or why it was rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.pass-status")]
public enum PassStatus
{
    Saved,

    /// <summary>An earlier command has already made the change.</summary>
    Unchanged,

    /// <summary>The certificate is revoked, erased or not in an open campaign of this name.</summary>
    Withdrawn,

    /// <summary>The certificate has no fixed number of entries.</summary>
    NotCounted,

    TooManyEntries,

    /// <summary>The renewal would not let the certificate enter for any longer.</summary>
    NotLonger,

    /// <summary>The ID belongs to a different extension.</summary>
    IdInUse,

    UnknownExtension,

    /// <summary>The end of validity has changed since the renewal that is to be undone.</summary>
    Superseded,

    /// <summary>The deduction exceeds the balance.</summary>
    TooFewEntries,

    /// <summary>A session sets the validity, so the certificate cannot be renewed.</summary>
    InSession,

    /// <summary>A permit sets the validity, so the certificate cannot be renewed.</summary>
    FollowsPermit,
}
