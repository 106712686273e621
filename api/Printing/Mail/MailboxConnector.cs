using Actors.Http;
using MailKit.Net.Imap;
using MailKit.Security;

namespace Actors.Api.Printing;

/// <summary>Connects to the print mailbox and signs in, with a password or with OAuth.</summary>
internal sealed class MailboxConnector(
    MailboxOptions mailbox,
    MailOptions mail,
    OutboundConnections outbound,
    TimeProvider time
)
{
    private const int ImplicitTlsPort = 993;

    private readonly OAuthTokenCache _tokens = new(outbound, time);

    /// <exception cref="SignInFailedException">The credentials were rejected, or there is no access token.</exception>
    public async Task ConnectAsync(ImapClient client, CancellationToken cancellationToken)
    {
        var user = mailbox.User ?? mailbox.Address!;
        var token = mailbox.GetOAuthClient() is { } oauth ? await _tokens.GetAsync(oauth, cancellationToken) : null;
        client.ServerCertificateValidationCallback = outbound.CreateCertificateValidator(mail.Authority);
        await client.ConnectAsync(mailbox.Host!, mailbox.Port, GetSocketOptions(), cancellationToken);
        try
        {
            if (token is null)
            {
                await client.AuthenticateAsync(user, mailbox.Password!, cancellationToken);
            }
            else
            {
                await client.AuthenticateAsync(new SaslMechanismOAuth2(user, token), cancellationToken);
            }
        }
        // Microsoft 365 can accept a token without access to the mailbox, and then fail the next command.
        catch (Exception exception)
            when (exception is AuthenticationException or ImapCommandException or NotSupportedException)
        {
            _tokens.Discard();
            throw new SignInFailedException(
                token is null
                    ? "The IMAP server rejected Mailbox:User and Mailbox:Password. Microsoft 365 requires OAuth."
                    : "The IMAP server rejected the access token. Check that IMAP is enabled for the mailbox, and that "
                        + "the application has the permission IMAP.AccessAsApp and full access to the mailbox.",
                exception
            );
        }
    }

    private SecureSocketOptions GetSocketOptions()
    {
        if (mailbox.Port == ImplicitTlsPort)
        {
            return SecureSocketOptions.SslOnConnect;
        }

        return MailOptions.IsLoopback(mailbox.Host) ? SecureSocketOptions.None : SecureSocketOptions.StartTls;
    }
}
