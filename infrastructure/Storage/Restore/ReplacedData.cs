namespace Actors.Storage;

/// <summary>What a restore found in the database that it replaced. The numbers are stored.</summary>
public enum ReplacedData
{
    /// <summary>The folder or database was empty, or held a new installation without records.</summary>
    None = 0,

    /// <summary>It was too damaged to tell whose it is.</summary>
    Unreadable = 1,

    OtherInstallation = 2,

    /// <summary>It was older than the backup, or came from an older backup.</summary>
    Diverged = 3,

    /// <summary>It continued from the backup, so every difference is a later change.</summary>
    Continued = 4,
}
