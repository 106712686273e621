namespace Actors.Printing;

/// <summary>
/// Asks the API process to ping a terminal on its existing connection. It is sent when the terminal opens a second
/// connection, which replaces the first if the ping gets no response.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record PingRequestPush : Push;
