using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Actors.Mail;

/// <summary>A conversation with the mail server, encrypted and signed in as the settings say.</summary>
internal sealed class SmtpSession : IDisposable
{
    private readonly SmtpClient _client;
    private readonly MailOptions _options;

    public SmtpSession(MailOptions options)
    {
        _options = options;
        _client = new SmtpClient
        {
            Timeout = (int)options.Timeout.TotalMilliseconds,
            CheckCertificateRevocation = false,
        };
        if (options.Authority is { } authority)
        {
            _client.ServerCertificateValidationCallback = (_, certificate, _, problems) =>
                problems is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateChainErrors
                && IsOf(authority, certificate);
        }
    }

    /// <summary>Whether the last attempt to connect and sign in failed.</summary>
    public bool ConnectFailed { get; private set; }

    /// <summary>Hands one mail over for one recipient.</summary>
    /// <exception cref="IOException">The server is away, or does not offer what the settings ask for; the mail is not to blame.</exception>
    public async Task<SmtpResult> SendAsync(
        MimeMessage message,
        string from,
        string to,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!_client.IsConnected)
            {
                ConnectFailed = true;
                await ConnectAsync(cancellationToken);
                ConnectFailed = false;
            }

            await _client.SendAsync(
                message,
                new MailboxAddress(name: null, from),
                [new MailboxAddress(name: null, to)],
                cancellationToken
            );
            return new SmtpResult(SmtpVerdict.Taken, Reason: null);
        }
        catch (SmtpCommandException problem)
        {
            // these say something of us and not of the mail: another day or other settings may help
            var code = (int)problem.StatusCode;
            return new SmtpResult(
                code >= 500 && code is not (530 or 534 or 535 or 538) ? SmtpVerdict.Refused : SmtpVerdict.Later,
                $"{code} {problem.Message}"
            );
        }
        catch (NotSupportedException failure)
        {
            throw new IOException(
                "the server offers no STARTTLS or no way to sign in, and mail is not sent without (setting Mail:Security)",
                failure
            );
        }
        catch (SslHandshakeException failure)
        {
            throw new IOException(
                "the server's certificate is not good, or it speaks no TLS there (settings Mail:Authority and Mail:Security)",
                failure
            );
        }
        // the library has a type of exception for each thing that can be wrong with a server
        catch (Exception failure)
            when (failure
                    is ProtocolException
                        or System.Security.Authentication.AuthenticationException
                        or MailKit.Security.AuthenticationException
                        or System.Net.Sockets.SocketException
                        or TimeoutException
                        or ServiceNotConnectedException
                        or ServiceNotAuthenticatedException
            )
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>Says goodbye; the mails are safe whether or not the server hears it.</summary>
    public Task QuitAsync(CancellationToken cancellationToken) =>
        _client.DisconnectAsync(quit: true, cancellationToken);

    public void Dispose() => _client.Dispose();

    private async Task ConnectAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _client.ConnectAsync(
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
            if (_options.User is not null)
            {
                await _client.AuthenticateAsync(_options.User, _options.Password!, cancellationToken);
            }
        }
        catch (SmtpCommandException failure)
        {
            // a server that takes nobody now: no mail is to blame
            throw new IOException(failure.Message, failure);
        }
    }

    private static bool IsOf(string authority, X509Certificate? certificate)
    {
        using var chain = new X509Chain
        {
            ChainPolicy =
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            },
        };
        chain.ChainPolicy.CustomTrustStore.ImportFromPemFile(authority);
        return certificate is X509Certificate2 shown && chain.Build(shown);
    }
}

/// <summary>What became of a mail that was offered to the server.</summary>
internal sealed record SmtpResult(SmtpVerdict Verdict, string? Reason);

/// <summary>What follows from the server's answer.</summary>
public enum SmtpVerdict
{
    Taken,
    Later,
    Refused,
}
