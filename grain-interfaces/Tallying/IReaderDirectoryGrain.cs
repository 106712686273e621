namespace Actors.Tallying;

/// <summary>
/// Tracks which silos host a campaign's readers, so that the silos can gossip events to each other. The key is the
/// campaign's slug. The list is kept in memory only, because every silo reports every few seconds.
/// </summary>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Renews the lease of one silo's readers and returns all silos that have a current lease.</summary>
    [Alias("report"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report);

    /// <summary>
    /// Notifies the reader pages on all silos that the campaign's keys, settings or revocations changed.
    /// </summary>
    [Alias("tell-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>Returns each reader's last contact, as reported since this grain was activated.</summary>
    [Alias("contacts"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}
