namespace Actors.Tallying;

/// <summary>The peer directory's response to a <see cref="PeerReport"/>.</summary>
/// <param name="Phones">The phones to connect to, best candidates first.</param>
/// <param name="Calls">The signalling messages that arrived since the phone's last report.</param>
/// <param name="Revoked">The sorted public IDs of readers that may no longer record scans.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-news")]
public sealed record PeerReportResult(
    ImmutableArray<Guid> Phones,
    ImmutableArray<PeerCall> Calls,
    ImmutableArray<Guid> Revoked
);
