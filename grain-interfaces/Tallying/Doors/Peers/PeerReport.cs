namespace Actors.Tallying;

/// <summary>
/// A heartbeat that the API passes from an online phone to <see cref="IPeerDirectoryGrain"/>, so that the campaign's
/// other phones can find the phone.
/// </summary>
/// <param name="Reader">The public ID of the phone's reader.</param>
/// <param name="Network">
/// The IP network that the request came from. Phones on the same network can usually reach each other.
/// </param>
/// <param name="Calls">The WebRTC signalling messages (connection offers and answers) for other phones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-report")]
public sealed record PeerReport(Guid Phone, Guid Reader, string Network, ImmutableArray<PeerCall> Calls);
