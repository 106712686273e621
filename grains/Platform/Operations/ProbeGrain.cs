using Actors.Meetings;
using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <inheritdoc cref="IProbeGrain"/>
internal sealed class ProbeGrain(
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    MailLayout layout,
    BbbServerProvider bbbServers,
    BbbServerChecker bbb,
    TimeProvider time
) : Grain, IProbeGrain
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
        var test = new MailServerTest(mail, organisation, layout, organisation.DefaultLanguage, time);
        return await test.RunAsync(address);
    }

    public async Task<ImmutableArray<Finding>> TestBbbAsync()
    {
        var none = Findings.Create(
            ProcessName,
            Warning,
            Translatable("No BigBlueButton server is set up."),
            Translatable("Add one on the Meetings page.")
        );
        var servers = await bbbServers.ReadAsync(CancellationToken.None);
        var checks = await bbb.RunAsync(servers, CancellationToken.None);
        return [.. checks.Select(DescribeBbbCheck).DefaultIfEmpty(none)];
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
}
