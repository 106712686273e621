using Actors.Http;
using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <summary>Sends one email from this process, bypassing the queue, and explains the mail server's answer.</summary>
/// <param name="mail">The mail server to test. It must have a host and a sender.</param>
/// <param name="language">The language of the email.</param>
public sealed class MailServerTest(
    MailOptions mail,
    OrganisationProfile organisation,
    MailLayout layout,
    Language language,
    OutboundConnections outbound,
    TimeProvider time
)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private static readonly LocalizableText s_accountRemedy = Translatable(
        "Check the user name and password of the mail server."
    );

    private static readonly LocalizableText s_encryptionRemedy = Translatable(
        "Check that the encryption matches the port. For a certificate from a private authority, set Mail:Authority."
    );

    private static readonly LocalizableText s_connectionRemedy = Translatable(
        "Check the server name, the port, the encryption and the firewall."
    );

    private static string ProcessName => ProcessInfo.CurrentName;

    public async Task<Finding> RunAsync(string address)
    {
        try
        {
            var result = await SendAsync(MailAddresses.Parse(address));
            return DescribeSmtpResult(result);
        }
        catch (SignInFailedException exception)
        {
            return Findings.Create(
                ProcessName,
                Error,
                Translatable("Signing in to the mail server with OAuth failed."),
                Translatable("Check the application’s secret and permissions at your email provider."),
                exception.Message
            );
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            var server = $"{mail.Host}:{mail.EffectivePort}";
            var isTimeout = exception is OperationCanceledException;
            return Findings.Create(
                ProcessName,
                Error,
                isTimeout
                    ? Translatable("{server} did not respond within {seconds} s.", server, s_timeout.TotalSeconds)
                    : Translatable("The connection to {server} failed.", server),
                exception.InnerException switch
                {
                    MailKit.Security.AuthenticationException or MailKit.ServiceNotAuthenticatedException =>
                        s_accountRemedy,
                    MailKit.Security.SslHandshakeException or NotSupportedException => s_encryptionRemedy,
                    _ => s_connectionRemedy,
                },
                isTimeout ? null : exception.Message
            );
        }
    }

    private static Finding DescribeSmtpResult(SmtpResult result)
    {
        if (result.Verdict is SmtpVerdict.Taken)
        {
            return Findings.Create(
                ProcessName,
                Ok,
                Translatable("The mail server accepted the email."),
                Translatable("Check the inbox and the spam folder.")
            );
        }

        // The reason starts with the SMTP reply code: 4xx is a transient failure, and 53x concerns authentication.
        var remedy = result.Reason switch
        {
            ['4', ..] => Translatable("The error is temporary. Try again in a few minutes."),
            ['5', '3', ..] => s_accountRemedy,
            _ => Translatable("Check the recipient’s address, and that the mail server allows this sender."),
        };
        return Findings.Create(
            ProcessName,
            Error,
            Translatable("The mail server rejected the email."),
            remedy,
            result.Reason
        );
    }

    private async Task<SmtpResult> SendAsync(MailParty to)
    {
        var from = MailAddresses.Parse(mail.From!);
        var test = new OutgoingMail(
            $"test-{Guid.NewGuid():N}",
            [to],
            language.L("Test email from {organisation}", organisation.Name),
            language.L("Sending email works. This test was sent by {process}.", ProcessName) + "\n"
        );
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var session = new SmtpSession(mail, new OAuthTokenCache(outbound, time), outbound);
        var result = await session.SendAsync(
            MailMessages.Create(
                layout.Apply(test with { Language = language.Code }),
                layout.NameSender(from),
                time.GetUtcNow()
            ),
            from.Address,
            to.Address,
            timeout.Token
        );
        await session.QuitAsync(timeout.Token);
        return result;
    }
}
