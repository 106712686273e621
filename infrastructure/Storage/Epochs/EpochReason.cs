namespace Actors.Storage;

/// <summary>Why an epoch began. The numbers are stored.</summary>
public enum EpochReason
{
    /// <summary>The database has never been restored or failed over.</summary>
    Initial = 0,

    /// <summary>PostgreSQL's timeline changed, through a failover or a point-in-time recovery.</summary>
    Failover = 1,

    /// <summary>A backup was restored, or the tables were copied to another PostgreSQL database.</summary>
    Restore = 2,

    /// <summary>A client proved that an acknowledged write is missing, for example after files were copied back.</summary>
    MissingWrite = 3,

    /// <summary>The last state of a stopped installation was restored elsewhere, so nothing was lost.</summary>
    Move = 4,
}
