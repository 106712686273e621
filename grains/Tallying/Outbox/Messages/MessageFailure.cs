namespace Actors.Tallying.Outbox;

/// <summary>An address that a message did not reach.</summary>
/// <param name="Error">The reason, usually in the words of the mail server.</param>
public sealed record MessageFailure(string Email, string Error);
