namespace Actors.Api.Operations;

/// <summary>A request to send a test email to an address.</summary>
/// <param name="To">The recipient.</param>
/// <param name="Server">
/// A mail server to try from the API process, without saving it. The caller's access must not expire. Omit it to test
/// the mail server in effect from each silo.
/// </param>
internal sealed record TestMailRequest(string To, MailServerRequest? Server = null);
