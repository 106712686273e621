using System.Net.Sockets;
using Actors.Http;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Security;

namespace Actors.Api.Printing;

/// <summary>Keeps one connection to the print mailbox, and signs in with a password or with OAuth.</summary>
/// <remarks>Providers throttle frequent sign-ins. Not thread-safe.</remarks>
internal sealed class MailboxConnector(
    MailboxOptions mailbox,
    MailOptions mail,
    OutboundConnections outbound,
    TimeProvider time
) : IDisposable
{
    private const int ImplicitTlsPort = 993;
    private const int TimeoutMilliseconds = 60_000;

    private readonly OAuthTokenCache _tokens = new(outbound, time);
    private ImapClient? _client;

    public bool IsConnected => _client is { IsConnected: true };

    /// <summary>Returns the open inbox with its latest emails, and connects only if it must.</summary>
    /// <exception cref="SignInFailedException">The credentials were rejected, or there is no access token.</exception>
    public async Task<IMailFolder> OpenInboxAsync(CancellationToken cancellationToken)
    {
        if (await TryRefreshAsync(cancellationToken) is { } kept)
        {
            return kept;
        }

        Disconnect();
        _client = new ImapClient { Timeout = TimeoutMilliseconds, CheckCertificateRevocation = false };
        await ConnectAsync(_client, cancellationToken);
        var inbox = _client.Inbox!;
        await inbox.OpenAsync(FolderAccess.ReadWrite, cancellationToken);
        return inbox;
    }

    public void Disconnect()
    {
        _client?.Dispose();
        _client = null;
    }

    public void Dispose() => Disconnect();

    /// <summary>Returns the inbox of the kept connection, or null if that no longer works.</summary>
    private async Task<IMailFolder?> TryRefreshAsync(CancellationToken cancellationToken)
    {
        if (_client is not { IsConnected: true, IsAuthenticated: true, Inbox: { IsOpen: true } inbox })
        {
            return null;
        }

        try
        {
            // A search sees new emails only after the server has announced them, which it does in its answer.
            await _client.NoOpAsync(cancellationToken);
            return inbox;
        }
        catch (Exception exception)
            when (exception
                    is IOException
                        or SocketException
                        or TimeoutException
                        or ProtocolException
                        or CommandException
                && !ImapFailures.IsServerBusy(exception)
            )
        {
            // Servers and firewalls drop idle connections, and Exchange ends one when its access token expires.
            return null;
        }
    }

    private async Task ConnectAsync(ImapClient client, CancellationToken cancellationToken)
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
            when (exception is AuthenticationException or ImapCommandException or NotSupportedException
                && !ImapFailures.IsServerBusy(exception)
            )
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
