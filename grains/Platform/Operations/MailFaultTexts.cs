namespace Actors.Operations;

/// <summary>Explains a <see cref="MailFault"/> to staff, in the words of the mail server's form.</summary>
public static class MailFaultTexts
{
    public static LocalizableText GetReason(MailFault fault) =>
        fault switch
        {
            MailFault.Connection => Translatable("The mail server cannot be reached."),
            MailFault.Encryption => Translatable("A secure connection to the mail server could not be set up."),
            MailFault.SignIn => Translatable("The mail server does not accept the sign-in."),
            MailFault.HostName => Translatable("The mail server does not accept this installation’s name."),
            MailFault.Sender => Translatable("The mail server does not accept the sender."),
            MailFault.Relay => Translatable("The mail server does not pass on emails for this installation."),
            MailFault.Blocklist => Translatable("The mail server has blocked this installation."),
            MailFault.Quota => Translatable("The mail account has reached its sending limit."),
            MailFault.Busy => Translatable("The mail server is busy, or asks for fewer emails."),
            MailFault.SignInLimit => Translatable("The mail server has had too many sign-ins for this account."),
            MailFault.OAuthRequired => Translatable("The mail server requires OAuth instead of a password."),
            MailFault.SignInNotAllowed => Translatable("The mail account may not sign in with its usual password."),
            MailFault.MailboxFull => Translatable("The mailbox of the sending account is full."),
            MailFault.AccountBlocked => Translatable("The email provider has blocked the sending account."),
            MailFault.RateLimit => Translatable("The mail account is sending faster than its provider allows."),
            MailFault.DailyLimit => Translatable("The limit of emails per day has been reached."),
            _ => Translatable("The mail server refuses emails."),
        };

    public static LocalizableText GetRemedy(MailFault fault) =>
        fault switch
        {
            MailFault.Connection => Translatable("Check the server name, the port, the encryption and the firewall."),
            MailFault.Encryption => Translatable(
                "Check that “Encryption” matches “Port”. If it does, ask your IT team about the server’s certificate."
            ),
            MailFault.SignIn => Translatable("Check the user name and password of the mail server."),
            MailFault.HostName => Translatable(
                "Set the public address to a full name that the mail server can look up."
            ),
            MailFault.Sender => Translatable("Under “Sender”, enter an address that this account may send from."),
            MailFault.Relay => Translatable("Enter a user name and password, or ask your IT team to allow relaying."),
            MailFault.Quota => Translatable("Wait until the limit is reset, or ask your email provider to raise it."),
            MailFault.Busy or MailFault.RateLimit => Translatable(
                "This is usually temporary. If it keeps happening, lower “Emails per hour”."
            ),
            MailFault.SignInLimit => Translatable(
                "Wait a few minutes, and keep the password. Check whether another program uses the same account."
            ),
            MailFault.OAuthRequired => Translatable(
                "Ask your IT team to set up OAuth in the configuration (Mail:OAuthClientId), or use another mail server."
            ),
            MailFault.SignInNotAllowed => Translatable(
                "At your email provider, allow SMTP sign-in for this account, or create an app password."
            ),
            MailFault.MailboxFull => Translatable("Delete emails from that mailbox, above all from its Sent Items."),
            MailFault.DailyLimit => Translatable("Wait, or raise “Emails per day” if your provider allows more."),
            _ => Translatable("Show the mail server’s reply to your email provider or your IT team."),
        };
}
