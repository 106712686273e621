namespace Actors.Tallying;

/// <summary>
/// Tracks which silos host a campaign's readers, so that these silos can forward scan events to each other (gossip).
/// The key is the campaign's slug. The list is kept in memory only, because every silo registers again every few
/// seconds.
/// </summary>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Registers the calling silo or renews its lease. Returns all silos whose lease is still valid.</summary>
    [Alias("report"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report);

    /// <summary>
    /// Notifies the reader pages on all silos that the campaign's keys, settings or revocations changed.
    /// </summary>
    [Alias("tell-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>
    /// Returns when each reader was last online. Only reports received since this grain was activated are included.
    /// </summary>
    [Alias("contacts"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}
