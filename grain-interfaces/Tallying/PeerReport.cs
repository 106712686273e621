namespace Actors.Tallying;

/// <summary>The periodic report of a phone that is online.</summary>
/// <param name="Reader">The public ID of the phone's reader.</param>
/// <param name="Network">The request's source network. Phones on one network can usually reach each other.</param>
/// <param name="Calls">The signalling messages to deliver to other phones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-report")]
public sealed record PeerReport(Guid Phone, Guid Reader, string Network, ImmutableArray<PeerCall> Calls);
