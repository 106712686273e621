namespace Actors.Tallying;

/// <summary>Indicates whether a reader may be used now, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.reader-status")]
public enum ReaderStatus
{
    Usable,
    Unknown,

    /// <summary>The reader may verify certificates but not record scans.</summary>
    NotTallying,
    Expired,

    /// <summary>The reader is not valid yet.</summary>
    Early,
}
