namespace Actors.Mail;

/// <summary>The permission to attempt one email.</summary>
/// <param name="Server">The mail server to use.</param>
/// <param name="State">The state before the turn was taken.</param>
/// <param name="AllowsMailings">Whether the daily limit leaves room for the email of a mailing.</param>
internal sealed record MailTurn(MailOptions Server, MailServerState State, bool AllowsMailings);
