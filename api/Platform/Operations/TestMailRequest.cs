namespace Actors.Api.Operations;

/// <summary>A request to send a test email to an address.</summary>
internal sealed record TestMailRequest(string? To);
