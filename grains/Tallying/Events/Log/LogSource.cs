namespace Actors.Tallying.Events;

/// <summary>Where a page of the scan log is read from.</summary>
internal enum LogSource
{
    /// <summary>
    /// The database alone. Unlike the cache, it shows when rows have been changed, deleted or lost since their commit.
    /// </summary>
    Database,

    /// <summary>The silo's <see cref="LogTailCache"/>, or the database if the cache does not go back far enough.</summary>
    Cache,

    /// <summary>
    /// Like <see cref="Cache"/>, but in a cluster the page may end up to <see cref="LogTailCache.MaxLag"/> before the
    /// end of the log. The next read returns the remaining rows.
    /// </summary>
    LaggingCache,

    /// <summary>
    /// Like <see cref="Cache"/>, but the page may lack the rows that another silo wrote in the last
    /// <see cref="LogTailCache.MaxLocalLag"/>, unless gossip or a commit has revealed that there are some.
    /// </summary>
    LocalCache,
}
