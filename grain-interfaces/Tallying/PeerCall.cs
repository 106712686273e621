namespace Actors.Tallying;

/// <summary>A signalling message that carries a link code (an offer or an answer) from one phone to another.</summary>
/// <param name="Phone">The recipient in a request, or the sender in a response.</param>
/// <param name="Code">The link code, which is the text that a phone shows as a QR code for manual pairing.</param>
/// <param name="Answers">The offer that this code replies to, or null if this code is an offer.</param>
/// <param name="Reader">The public ID of the sender's reader. Set by the directory.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-call")]
public sealed record PeerCall(Guid Phone, string Code, string? Answers = null, Guid? Reader = null);
