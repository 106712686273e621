using System.Net.Sockets;
using Actors.Http;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Actors.Mail;

/// <summary>An SMTP connection that is opened on first use, with the configured encryption and credentials.</summary>
/// <remarks>It stays open between emails, and is opened again if the mail server has dropped it.</remarks>
public sealed class SmtpSession : IDisposable
{
    private static readonly TimeSpan s_quitTimeout = TimeSpan.FromSeconds(1);

    private readonly SmtpClient _client;
    private readonly MailOptions _options;
    private readonly OAuthTokenCache _tokens;
    private Socket? _socket;

    public SmtpSession(MailOptions options, OAuthTokenCache tokens, OutboundConnections outbound)
    {
        _options = options;
        _tokens = tokens;
        _client = new SmtpClient
        {
            Timeout = (int)options.Timeout.TotalMilliseconds,
            CheckCertificateRevocation = false,
            ServerCertificateValidationCallback = options.Authority is { } authority
                ? ServerCertificates.CreateExclusiveValidator(authority)
                : outbound.CreateCertificateValidator(),
        };
    }

    /// <summary>Whether the last attempt to connect and authenticate failed.</summary>
    public bool HasConnectFailed { get; private set; }

    /// <summary>The name in the EHLO command. See <see cref="MailIdentity.GetHostName"/>.</summary>
    public string? HostName
    {
        get => _client.LocalDomain;
        init => _client.LocalDomain = value;
    }

    /// <summary>Returns whether the connection is to this server, with these credentials.</summary>
    public bool IsFor(MailOptions server) =>
        server.Host == _options.Host
        && server.EffectivePort == _options.EffectivePort
        && server.EffectiveSecurity == _options.EffectiveSecurity
        && server.User == _options.User
        && server.Password == _options.Password;

    /// <summary>Sends an email to one recipient.</summary>
    /// <exception cref="DependencyUnavailableException">
    /// The connection failed, or the mail server does not support the configured encryption or authentication.
    /// </exception>
    public async Task<SmtpResult> SendAsync(
        MimeMessage message,
        string from,
        string to,
        CancellationToken cancellationToken
    )
    {
        var request = new Request(message, from, to);
        if (_client.IsConnected && !HasConnectFailed)
        {
            // A server may end a session at any time: because it was idle, is old, or has carried enough emails. Before
            // the content has started, nothing can have been delivered, so a new connection cannot cause a duplicate.
            try
            {
                var result = await SendOnceAsync(request, cancellationToken);
                var concernsSession = result.Fault is not null && (!result.MayConcernMail || !_client.IsConnected);
                if (request.HasStarted || !concernsSession)
                {
                    return result;
                }
            }
            catch (DependencyUnavailableException) when (!request.HasStarted)
            {
                // Only a failure of the new connection is an outage.
            }
        }

        await QuitAsync();
        return await SendOnceAsync(request, cancellationToken);
    }

    /// <summary>
    /// Keeps the mail server from closing an idle connection. If it has, the next email opens another.
    /// </summary>
    public async Task KeepAliveAsync(CancellationToken cancellationToken)
    {
        if (!_client.IsConnected)
        {
            return;
        }

        try
        {
            await _client.NoOpAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is SmtpCommandException || IsConnectionFailure(exception))
        {
            await QuitAsync();
        }
    }

    /// <summary>
    /// Sends QUIT and disconnects. It ignores failures, which do not affect the emails that were already accepted.
    /// </summary>
    public async Task QuitAsync()
    {
        if (_client.IsConnected)
        {
            using var timeout = new CancellationTokenSource(s_quitTimeout);
            await _client
                .DisconnectAsync(quit: true, timeout.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose()
    {
        _client.Dispose();
        _socket?.Dispose();
    }

    /// <summary>MailKit throws many unrelated exception types for connection problems.</summary>
    private static bool IsConnectionFailure(Exception exception) =>
        exception
            is ProtocolException
                or (IOException and not DependencyUnavailableException)
                or System.Security.Authentication.AuthenticationException
                or MailKit.Security.AuthenticationException
                or SocketException
                or TimeoutException
                or ServiceNotConnectedException
                or ServiceNotAuthenticatedException;

    private async Task<SmtpResult> SendOnceAsync(Request request, CancellationToken cancellationToken)
    {
        try
        {
            if (!_client.IsConnected)
            {
                HasConnectFailed = true;
                await ConnectAsync(cancellationToken);
                HasConnectFailed = false;
            }

            await _client.SendAsync(request, cancellationToken);
            return new SmtpResult(SmtpVerdict.Taken, Reason: null);
        }
        catch (SmtpCommandException exception)
        {
            var stage = exception.ErrorCode switch
            {
                SmtpErrorCode.SenderNotAccepted => SmtpStage.Sender,
                SmtpErrorCode.RecipientNotAccepted => SmtpStage.Recipient,
                _ => SmtpStage.Content,
            };
            return SmtpReplies.Classify(stage, (int)exception.StatusCode, exception.Message);
        }
        catch (NotSupportedException exception)
        {
            throw new DependencyUnavailableException(DeliveryErrors.Unsupported, exception);
        }
        catch (SslHandshakeException exception)
        {
            throw new DependencyUnavailableException(DeliveryErrors.HandshakeFailed, exception);
        }
        catch (Exception exception) when (IsConnectionFailure(exception))
        {
            throw new DependencyUnavailableException(exception.Message, exception);
        }
    }

    /// <remarks>
    /// MailKit's own socket uses Nagle's algorithm. The end of an email then waits for the server's delayed
    /// acknowledgement (RFC 1122, section 4.2.3), which takes 40 ms on Linux.
    /// </remarks>
    private async Task<Socket> OpenSocketAsync(CancellationToken cancellationToken)
    {
        _socket?.Dispose();
        _socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(_options.Timeout);
        try
        {
            await _socket.ConnectAsync(_options.Host!, _options.EffectivePort, timeout.Token);
            return _socket;
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException("The operation has timed out.", exception);
        }
    }

    private async Task ConnectAsync(CancellationToken cancellationToken)
    {
        var token = _options.GetOAuthClient() is { } oauth ? await _tokens.GetAsync(oauth, cancellationToken) : null;
        try
        {
            await _client.ConnectAsync(
                await OpenSocketAsync(cancellationToken),
                _options.Host!,
                _options.EffectivePort,
                _options.EffectiveSecurity switch
                {
                    MailSecurity.Tls => SecureSocketOptions.SslOnConnect,
                    MailSecurity.StartTls => SecureSocketOptions.StartTls,
                    _ => SecureSocketOptions.None,
                },
                cancellationToken
            );
            if (token is not null)
            {
                await AuthenticateWithTokenAsync(token, cancellationToken);
            }
            else if (_options.User is not null)
            {
                await _client.AuthenticateAsync(_options.User, _options.Password!, cancellationToken);
            }
        }
        catch (SmtpCommandException exception)
        {
            // The mail server rejected the connection, not this email. Report an outage, so that the email is retried.
            throw new DependencyUnavailableException(exception.Message, exception);
        }
    }

    private async Task AuthenticateWithTokenAsync(string token, CancellationToken cancellationToken)
    {
        try
        {
            await _client.AuthenticateAsync(new SaslMechanismOAuth2(_options.User!, token), cancellationToken);
        }
        catch (MailKit.Security.AuthenticationException exception)
            when (SmtpReplies.ClassifySignIn(exception.Message) is not (MailFault.SignInLimit or MailFault.Busy))
        {
            _tokens.Discard();
            throw new SignInFailedException(
                "The mail server rejected the access token. Check that SMTP AUTH is enabled for Mail:User, and that "
                    + "the application has the permission SMTP.SendAsApp and access to that mailbox.",
                exception
            );
        }
    }

    private sealed class Request(MimeMessage message, string from, string to)
        : SmtpSendRequest(message, new MailboxAddress(name: null, from), [new MailboxAddress(name: null, to)])
    {
        /// <summary>Whether the mail server may have received any of the content.</summary>
        public bool HasStarted { get; private set; }

        public override void OnStarted(IMailTransport transport)
        {
            HasStarted = true;
            base.OnStarted(transport);
        }
    }
}
