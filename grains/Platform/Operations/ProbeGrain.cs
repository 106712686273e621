using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <inheritdoc cref="IProbeGrain"/>
internal sealed class ProbeGrain(MailServerProvider mailServer, OrganisationProvider organisations, DirectMailer mailer)
    : Grain,
        IProbeGrain
{
    private static string ProcessName => ProcessInfo.CurrentName;

    public Task PingAsync() => Task.CompletedTask;

    public async Task<Finding> TestMailAsync(string address)
    {
        var mail = mailServer.Current;
        if (!mail.IsSendingEnabled)
        {
            return Findings.Create(
                ProcessName,
                Error,
                Translatable("This process is not set up to send email."),
                Translatable("Set up the mail server in Settings › Email.")
            );
        }

        var organisation = organisations.Current;
        var test = new MailServerTest(mail, organisation, organisation.GetStaffLanguage(), mailer);
        return await test.RunAsync(address);
    }
}
