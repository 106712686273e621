namespace Actors.Tallying;

/// <summary>
/// Lets a campaign's phones find each other and set up direct WebRTC connections. The key is the campaign's slug.
/// </summary>
/// <remarks>
/// Nothing is stored. Every phone registers every 10 seconds, so the list of phones is soon rebuilt after a restart.
/// </remarks>
[Alias("actors.tallying.peer-directory")]
public interface IPeerDirectoryGrain : IGrainWithStringKey
{
    /// <summary>
    /// Registers a phone as online and exchanges its WebRTC signalling messages: queues the outgoing ones and returns
    /// the incoming ones.
    /// </summary>
    [Alias("report"), Idempotent]
    Task<PeerReportResult> ReportAsync(PeerReport report);
}
