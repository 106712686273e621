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

/// <summary>The periodic report of a phone that is online.</summary>
/// <param name="Reader">The public ID of the phone's reader.</param>
/// <param name="Network">The request's source network. Phones on one network can usually reach each other.</param>
/// <param name="Calls">The signalling messages to deliver to other phones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-report")]
public sealed record PeerReport(Guid Phone, Guid Reader, string Network, ImmutableArray<PeerCall> Calls);

/// <summary>A signalling message that carries a link code (an offer or an answer) from one phone to another.</summary>
/// <param name="Phone">The recipient in a request, or the sender in a response.</param>
/// <param name="Code">The link code, which is the text that a phone shows as a QR code for manual pairing.</param>
/// <param name="Answers">The offer that this code replies to, or null if this code is an offer.</param>
/// <param name="Reader">The public ID of the sender's reader. Set by the directory.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-call")]
public sealed record PeerCall(Guid Phone, string Code, string? Answers = null, Guid? Reader = null);

/// <summary>The directory's response to a phone's report.</summary>
/// <param name="Phones">The phones to connect to, best candidates first.</param>
/// <param name="Calls">The signalling messages that arrived since the phone's last report.</param>
/// <param name="Revoked">The sorted public IDs of readers that may no longer record scans.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-news")]
public sealed record PeerReportResult(
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls,
    ImmutableArray<Guid> Revoked
);
