namespace Actors.Tallying;

/// <summary>
/// The discovery and signalling service through which a campaign's phones open direct WebRTC links. The key is the
/// campaign's slug. The state is kept in memory only, because every phone reports every few seconds.
/// </summary>
[Alias("actors.tallying.peer-directory")]
public interface IPeerDirectoryGrain : IGrainWithStringKey
{
    /// <summary>Registers a phone, queues its outgoing calls, and dequeues the calls addressed to it.</summary>
    [Alias("report"), Idempotent]
    Task<PeerReportResult> ReportAsync(PeerReport report);
}
