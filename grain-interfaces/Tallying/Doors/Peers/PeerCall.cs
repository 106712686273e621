namespace Actors.Tallying;

/// <summary>A WebRTC signalling message (an offer or an answer) from one phone to another.</summary>
/// <param name="Phone">
/// In a request, the ID of the phone to deliver the message to. In a response, the ID of the phone that sent it.
/// </param>
/// <param name="Code">
/// The sender's connection details (link code). For manual pairing, a phone shows the same text as a QR code.
/// </param>
/// <param name="Answers">
/// If this message is a WebRTC answer, the link code of the offer being answered. Otherwise null.
/// </param>
/// <param name="Reader">The public ID of the sender's reader. Set by the peer directory.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.peer-call")]
public sealed record PeerCall(Guid Phone, string Code, string? Answers = null, Guid? Reader = null);
