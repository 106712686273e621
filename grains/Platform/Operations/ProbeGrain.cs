using static Actors.Operations.FindingLevel;

namespace Actors.Operations;

/// <inheritdoc cref="IProbeGrain"/>
internal sealed class ProbeGrain(
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    DirectMailer mailer,
    IClusterMembershipService membership,
    Tables tables
) : Grain, IProbeGrain
{
    private static string ProcessName => ProcessInfo.CurrentName;

    public Task PingAsync() => Task.CompletedTask;

    public async Task<Finding> TestMailAsync(string address, bool isConfiguredInApi)
    {
        var mail = mailServer.Current;
        if (!mail.IsSendingEnabled)
        {
            return Findings.Create(
                ProcessName,
                Error,
                Translatable("This process is not set up to send email."),
                isConfiguredInApi || !mail.Enabled
                    ? Translatable(
                        "Check Mail:Enabled, Mail:Host and the other Mail settings of {process}, and restart it.",
                        ProcessName
                    )
                    : Translatable("Set up the mail server in Settings › Email.")
            );
        }

        var organisation = organisations.Current;
        var test = new MailServerTest(mail, organisation, organisation.GetStaffLanguage(), mailer);
        return await test.RunAsync(address);
    }

    public Task<ImmutableArray<SiloAddress>> ListSilosAsync()
    {
        DeactivateOnIdle();
        var active = membership.CurrentSnapshot.Members.Values.Where(member => member.Status is SiloStatus.Active);
        return Task.FromResult(active.Select(member => member.SiloAddress).ToImmutableArray());
    }

    public Task<ImmutableArray<DatabaseWait>> ListDatabaseWaitsAsync(TimeSpan maxAge)
    {
        DeactivateOnIdle();
        var now = WaitPeriod.Now(TimeProvider.System);
        var periods = tables.DatabaseWaits.ListShared(now - maxAge);
        return Task.FromResult(
            periods.Select(period => new DatabaseWait(now - period.Start, now - period.End)).ToImmutableArray()
        );
    }
}
