using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <summary>Sends one email from this process, bypassing the queue, and explains the mail server's answer.</summary>
/// <param name="mail">The mail server to test. It must have a host and a sender.</param>
/// <param name="language">The language of the email.</param>
public sealed class MailServerTest(
    MailOptions mail,
    OrganisationProfile organisation,
    Language language,
    DirectMailer mailer
)
{
    private static string ProcessName => ProcessInfo.CurrentName;

    /// <param name="content">The email to try, or null for a short text. It gets a new ID and the one recipient.</param>
    public async Task<Finding> RunAsync(string address, OutgoingMail? content = null)
    {
        try
        {
            var test = (content ?? CreateText()) with
            {
                Id = $"test-{Guid.NewGuid():N}",
                To = [MailAddresses.Parse(address)],
                Language = language.Code,
            };
            var result = await mailer.SendAsync(mail, test, CancellationToken.None);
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
            return DescribeFailure(exception);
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

        var message = result.Fault is { } cause and not MailFault.Unclear
            ? MailFaultTexts.GetReason(cause)
            : Translatable("The mail server rejected the email.");
        var remedy = result switch
        {
            { Fault: { } fault } => MailFaultTexts.GetRemedy(fault),
            { Verdict: SmtpVerdict.Later } => Translatable("The error is temporary. Try again in a few minutes."),
            _ => Translatable("Check the recipient’s address, and that the mail server allows this sender."),
        };
        return Findings.Create(ProcessName, Error, message, remedy, result.Reason);
    }

    private Finding DescribeFailure(Exception exception)
    {
        var server = $"{mail.Host}:{mail.EffectivePort}";
        var isTimeout = exception is OperationCanceledException;
        var fault = SmtpReplies.Classify(exception);
        var message = fault switch
        {
            _ when isTimeout => Translatable(
                "{server} did not respond within {seconds} s.",
                server,
                DirectMailer.Timeout.TotalSeconds
            ),
            MailFault.Connection or MailFault.Encryption or MailFault.SignIn or MailFault.Unclear => Translatable(
                "The connection to {server} failed.",
                server
            ),
            _ => MailFaultTexts.GetReason(fault),
        };
        var detail = isTimeout ? null : exception.Message;
        return Findings.Create(ProcessName, Error, message, MailFaultTexts.GetRemedy(fault), detail);
    }

    private OutgoingMail CreateText() =>
        new(
            Id: "",
            To: [],
            language.L("Test email from {organisation}", organisation.Name),
            language.L("Sending email works. This test was sent by {process}.", ProcessName) + "\n"
        );
}
