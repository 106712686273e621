namespace Actors.Api.Operations;

/// <summary>A request to send a test email through a mail server that is not saved yet.</summary>
internal sealed record TestMailServerRequest(string To, MailServerRequest Server);
