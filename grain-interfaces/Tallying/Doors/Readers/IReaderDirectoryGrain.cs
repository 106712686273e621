namespace Actors.Tallying;

/// <summary>
/// Tracks a campaign's online readers, so that they can gossip, and pushes updates to their connected pages. The key is
/// the campaign's slug.
/// </summary>
/// <remarks>
/// It loads nothing from the database. Online readers report regularly, so its lists are soon rebuilt after a restart.
/// Pages subscribe through their reader grain, which checks that the reader is valid.
/// </remarks>
[Alias("actors.tallying.reader-directory")]
public interface IReaderDirectoryGrain : IWatchedGrain
{
    /// <summary>Records that a reader is online, and returns the grains to which it must gossip.</summary>
    /// <param name="contact">The reader's latest contact.</param>
    /// <param name="silo">The address of the silo that hosts the reader's grain.</param>
    [Alias("report"), Idempotent, AlwaysInterleave]
    Task<GossipTargets> ReportAsync(ReaderContact contact, string silo);

    /// <summary>Removes an erased reader's name and contact.</summary>
    [Alias("forget"), Idempotent, AlwaysInterleave]
    Task ForgetAsync(Guid reader);

    /// <inheritdoc cref="IReaderGrain.OnGossipAsync"/>
    [Alias("hear"), Idempotent, OneWay, AlwaysInterleave]
    Task OnGossipAsync(ImmutableArray<TallyEvent> events);

    /// <summary>Tells all of the campaign's reader pages to reload their configuration.</summary>
    [Alias("tell-configuration"), Idempotent, OneWay, AlwaysInterleave]
    Task NotifyConfigurationAsync();

    /// <summary>
    /// Returns when each reader was last online. The list is kept in memory, so it omits readers that have not
    /// reported since this grain was activated.
    /// </summary>
    [Alias("contacts"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<ReaderContact>> ReadContactsAsync();
}
