namespace Actors.Permits;

/// <summary>A sequence of consecutive messages from the same side, either the instructors or the applicant.</summary>
/// <param name="IsOurs">True if instructors wrote the messages, false if the applicant did.</param>
/// <param name="First">When the first message was sent.</param>
/// <param name="Last">When the last message was sent.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.messages")]
public sealed record DossierMessageSequence(bool IsOurs, DateTimeOffset First, DateTimeOffset Last);
