namespace Actors.Tallying;

/// <summary>The message with which an online phone periodically registers in the peer directory.</summary>
/// <param name="Reader">The public ID of the phone's reader.</param>
/// <param name="Network">
/// The IP network that the request came from. Phones on the same network can usually reach each other.
/// </param>
/// <param name="Calls">The signalling messages to deliver to other phones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-report")]
public sealed record PeerReport(Guid Phone, Guid Reader, string Network, ImmutableArray<PeerCall> Calls);
