namespace Actors.Tallying;

/// <summary>
/// Tracks which silos host a campaign's readers, so that these silos can forward scan events to each other (gossip).
/// The key is the campaign's slug.
/// </summary>
/// <remarks>
/// The list of silos is not stored. Every silo registers every few seconds, so the list is soon rebuilt after a
/// restart.
/// </remarks>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IGrainWithStringKey
{
    /// <summary>
    /// Registers the calling silo for the next 15 seconds. Returns all silos that are currently registered.
    /// </summary>
    [Alias("report"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report);

    /// <summary>Tells all of the campaign's reader pages to reload their configuration.</summary>
    [Alias("tell-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>
    /// Returns when each reader was last online. The list is kept in memory, so it omits readers that no silo has
    /// reported since this grain was activated.
    /// </summary>
    [Alias("contacts"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}
