using Actors.Meetings;
using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <inheritdoc cref="IProbeGrain"/>
internal sealed class ProbeGrain(
    MailOptions mail,
    BbbServerChecker bbb,
    IOptions<PublicOptions> organisation,
    TimeProvider time
) : Grain, IProbeGrain
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    private static readonly LocalizableText s_accountRemedy = Translatable(
        "Check Mail:User and Mail:Password, then restart."
    );

    private static readonly LocalizableText s_encryptionRemedy = Translatable(
        "Check that Mail:Security matches Mail:Port. For a certificate "
            + "from a private authority, set Mail:Authority."
    );

    private static readonly LocalizableText s_connectionRemedy = Translatable(
        "Check Mail:Host, Mail:Port, Mail:Security and the firewall."
    );

    private static string ProcessName => ProcessInfo.CurrentName;

    public Task PingAsync() => Task.CompletedTask;

    public async Task<Finding> TestMailAsync(string address)
    {
        if (!mail.IsSendingEnabled)
        {
            return Findings.Create(
                ProcessName,
                Error,
                Translatable("This process is not set up to send email."),
                Translatable("Set Mail:Host and Mail:From, leave Mail:Enabled on, then restart.")
            );
        }

        try
        {
            var result = await SendAsync(MailAddresses.Parse(address));
            return DescribeSmtpResult(result);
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

    public async Task<ImmutableArray<Finding>> TestBbbAsync()
    {
        var none = Findings.Create(
            ProcessName,
            Warning,
            Translatable("No BigBlueButton server is set up."),
            Translatable("Add one on the Meetings page.")
        );
        var checks = await bbb.RunAsync(CancellationToken.None);
        return [.. checks.Select(DescribeBbbCheck).DefaultIfEmpty(none)];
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
            _ => Translatable("Check the address, and that Mail:From is allowed to send to it."),
        };
        return Findings.Create(
            ProcessName,
            Error,
            Translatable("The mail server rejected the email."),
            remedy,
            result.Reason
        );
    }

    private static Finding DescribeBbbCheck(BbbServerCheckResult server) =>
        server.Good
            ? Findings.Create(
                ProcessName,
                Ok,
                Translatable("{server} is reachable and accepts the secret.", server.Name),
                detail: $"BigBlueButton {server.Version}, {server.Milliseconds:0} ms"
            )
            : Findings.Create(
                ProcessName,
                Error,
                Translatable("The test of {server} failed. {problem}", server.Name, server.ProblemText),
                server.RemedyText
            );

    private async Task<SmtpResult> SendAsync(MailParty to)
    {
        var from = MailAddresses.Parse(mail.From!);
        var language = organisation.Value.DefaultLanguage;
        var test = new OutgoingMail(
            $"test-{Guid.NewGuid():N}",
            [to],
            language.L("Test email from Actors"),
            language.L("Sending email works. This test was sent by {process}.", ProcessName) + "\n"
        );
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var session = new SmtpSession(mail);
        var result = await session.SendAsync(
            MailMessages.Create(test, from, time.GetUtcNow()),
            from.Address,
            to.Address,
            timeout.Token
        );
        await session.QuitAsync(timeout.Token);
        return result;
    }
}
