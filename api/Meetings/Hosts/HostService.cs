namespace Actors.Api.Meetings;

/// <summary>Chooses the hosts of meetings from the team, finds their clashes and hands their meetings over.</summary>
internal sealed class HostService(
    IGrainFactory grains,
    AppointmentStore appointments,
    StaffAccountStore accounts,
    SessionAccess sessions,
    OrganisationProvider organisations,
    MeetingStaffService staff,
    StaffActions actions,
    TimeProvider time
)
{
    /// <summary>Returns the active members of the team who have access to meetings.</summary>
    public async Task<IReadOnlyList<HostChoice>> ListTeamAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        var page = await accounts.ListAsync(new(Limit: AppointmentStore.MaxResults), cancellationToken);
        var team = page.Items.Where(CanHost).ToList();
        var byName = team.ToLookup(account => account.Name, StringComparer.OrdinalIgnoreCase);
        return team.ConvertAll(account => new HostChoice(account.Id, GetLabel(account)));

        string GetLabel(StaffAccount account) =>
            byName[account.Name].Skip(1).Any() ? $"{account.Name} ({account.Email})" : account.Name;
    }

    /// <summary>Returns the people who have meetings to hand over.</summary>
    public async Task<IReadOnlyList<HostChoice>> ListHostsAsync(Caller caller, CancellationToken cancellationToken)
    {
        await actions.Authorize(caller, MeetingScopes.Manage).RecordReadAsync(MeetingAudit.ListHosts);
        return await appointments.ListHostsAsync(time.GetUtcNow(), cancellationToken);
    }

    /// <summary>Returns the meetings that keep these hosts busy in a period.</summary>
    public async Task<IReadOnlyList<Appointment>> ListClashesAsync(
        Caller caller,
        IReadOnlyList<string> hostKeys,
        TimeWindow period,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, MeetingScopes.Manage).RecordReadAsync(MeetingAudit.ListClashes);
        return await appointments.ListOpenAsync(hostKeys, period, cancellationToken);
    }

    /// <inheritdoc cref="IMeetingGrain.AssignHostAsync" path="/summary"/>
    public Task AssignHostAsync(Caller caller, MeetingInfo meeting, string account, int? replacedLink) =>
        actions.RunAsync(
            caller,
            MeetingAudit.AssignHost,
            MeetingScopes.Write,
            AuditDetails.Join(" → ", [MeetingAuditSubjects.Name(meeting.Content.Name), account]),
            async () =>
            {
                var command = await CreateCommandAsync(caller, account) with { ReplacedLink = replacedLink };
                return await grains.GetMeetingGrain(meeting.Id).AssignHostAsync(command) switch
                {
                    LinkStatus.Done => true,
                    LinkStatus.UnknownHost => throw CreateUnknownHost(),
                    var status => throw new ProblemException(MeetingProblems.From(status)),
                };
            }
        );

    /// <summary>Lists what a hand-over would change. Meetings that are over keep their host.</summary>
    /// <param name="from">The key of the current host, or null for the meetings without one.</param>
    public async Task<HandOverPlan> PreviewHandOverAsync(
        Caller caller,
        string? from,
        string to,
        TimeWindow period,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, MeetingScopes.Manage).RecordReadAsync(MeetingAudit.PreviewHandOver);
        var ahead = period with { From = new[] { period.From, time.GetUtcNow() }.Max() };
        var candidates = await appointments.ListOpenAsync(from is null ? null : [from], ahead, cancellationToken);
        var busy = await appointments.ListOpenAsync([to], ahead, cancellationToken);
        var all = new ListQuery(Limit: AppointmentStore.MaxResults);
        var running = await staff.ListAsync(caller, all, new(Running: true), cancellationToken);
        var inProgress = running.Items.Select(meeting => meeting.Id).Except(await staff.GetWaitingIdsAsync(caller));
        return new(from, to, candidates, busy, inProgress.ToHashSet());
    }

    /// <summary>Hands over the selected meetings of a preview. The work continues in the background.</summary>
    public Task HandOverAsync(Caller caller, HandOverPlan plan, IReadOnlySet<Guid> selected) =>
        actions.RunAsync(
            caller,
            MeetingAudit.HandOver,
            MeetingScopes.Write,
            $"{selected.Count} → {plan.To}",
            async () =>
            {
                var command = await CreateCommandAsync(caller, plan.To);
                var items =
                    from candidate in plan.Candidates
                    where selected.Contains(candidate.Meeting.Id)
                    let replaced = plan.FindReplacedHost(candidate)
                    select new HandOverItem(
                        candidate.Meeting.Id,
                        command with
                        {
                            ReplacedLink = replaced?.Link,
                        },
                        ActorContext.Current
                    );
                if (!await grains.GetHandOverGrain().StartAsync([.. items]))
                {
                    throw new ProblemException(
                        Problem.Conflict,
                        Translatable("Other meetings are still being handed over. Try again in a few minutes.")
                    );
                }

                return true;
            }
        );

    public Task<HandOverProgress?> GetProgressAsync(Caller caller)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        return grains.GetHandOverGrain().GetProgressAsync();
    }

    private static ProblemException CreateUnknownHost() =>
        new(Problem.Conflict, Translatable("This person can no longer host meetings. Choose another host."));

    private bool CanHost(StaffAccount account) =>
        account.IsActive && sessions.GetScopes(account).Any(scope => scope is MeetingScopes.Manage or Scopes.Admin);

    private async Task<AssignHost> CreateCommandAsync(Caller caller, string accountId)
    {
        if (await accounts.FindAsync(accountId, CancellationToken.None) is not { } account || !CanHost(account))
        {
            throw CreateUnknownHost();
        }

        var language = organisations.Current.DefaultLanguage;
        return new(account.Id, ReplacedLink: null, language.Code, caller.BaseUrl);
    }
}
