namespace Actors.Storage;

/// <summary>A summary of the contents of a backup.</summary>
/// <param name="MissingUploadCount">
/// An estimate of how many uploaded files the backup lacks: the number of expected files minus the number of
/// uploads.
/// </param>
public sealed record BackupSummary(DateTimeOffset MadeAt, long RowCount, long UploadCount, long MissingUploadCount)
{
    /// <summary>Whether the stored secrets are encrypted with <c>Secrets:Key</c>.</summary>
    public bool HasEncryptedSecrets { get; init; }

    /// <summary>Whether the local certificate authority was left out, because it could not be encrypted.</summary>
    public bool OmitsLocalAuthority { get; init; }

    /// <summary>What a restore did about erasures. Null for a backup.</summary>
    public RestoredErasures? Erasures { get; init; }

    /// <summary>What a restore lost, and which withdrawals it kept. Null for a backup.</summary>
    public DataLoss? Loss { get; init; }

    /// <summary>The folder to which a restore moved the files that it replaced, or null.</summary>
    public string? ReplacedFolder { get; init; }
}
