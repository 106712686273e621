using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>Lists and monitors meetings for staff.</summary>
/// <remarks>
/// Listing requires the meetings.manage scope, because it reveals each meeting's GUID, and anyone who knows a GUID can
/// join.
/// </remarks>
internal sealed class MeetingStaffService(
    IGrainFactory grains,
    BbbServerProvider servers,
    MeetingList list,
    AppointmentStore appointments,
    StaffAccountStore accounts,
    MeetingTotals totals,
    InvitationLog invitations,
    SampleSetStore samples,
    PublicOptions organisation,
    StaffActions actions,
    MeetingService meetings,
    TimeProvider time
)
{
    private const int MaxExportedMeetings = 50_000;

    /// <summary>Returns a page of meetings with their current participant counts.</summary>
    public async Task<ListPage<ListedMeeting>> ListAsync(
        Caller caller,
        ListQuery query,
        MeetingFilter filter,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, MeetingScopes.Manage).RecordReadAsync(MeetingAudit.ViewMeetings);
        var zone = organisation.Zone;
        var names = (await servers.ReadAsync(cancellationToken)).All.Keys;
        if (await samples.FindAsync(cancellationToken) is { } set)
        {
            names = names.Append(MeetingsSample.GetSlug(set));
        }

        var conferences = await Task.WhenAll(
            names.Select(name => grains.GetBbbServerGrain(name).GetRunningConferencesAsync())
        );
        var participants = conferences
            .SelectMany(server => server)
            .DistinctBy(conference => conference.Meeting)
            .ToDictionary(conference => conference.Meeting, conference => conference.Participants);
        var today = zone.ToInstant(zone.ToLocalTime(time.GetUtcNow()).Date);
        var page = await list.ListAsync(
            query,
            filter.Running ? participants.Keys : null,
            filter.Upcoming ? today : null,
            await FindHostKeysAsync(caller, filter, cancellationToken),
            filter.ToOutcomeFilter(zone),
            cancellationToken
        );
        return page.Select(meeting =>
            meeting.Occurrence is null
                ? meeting with
                {
                    Participants = participants.GetValueOrDefault(meeting.Id),
                }
                : meeting
        );
    }

    /// <summary>Returns a page of meetings with their hosts, guests and clashes.</summary>
    public async Task<ListPage<Appointment>> ListAppointmentsAsync(
        Caller caller,
        ListQuery query,
        MeetingFilter filter,
        CancellationToken cancellationToken
    )
    {
        var page = await ListAsync(caller, query, filter, cancellationToken);
        var described = await appointments.DescribeAsync(page.Items, cancellationToken);
        var busy = await ListBusyAsync(described, cancellationToken);
        var now = time.GetUtcNow();
        var rows = described.Select(row => row with { HasClash = !row.IsOver(now) && busy.Any(row.ClashesWith) });
        return new([.. rows], page.Total);
    }

    /// <summary>Returns the totals of the filter's period, which include the meetings that have been deleted.</summary>
    public Task<OutcomeCounts> CountOutcomesAsync(
        Caller caller,
        MeetingFilter filter,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        return totals.CountAsync(filter.From, filter.To, cancellationToken);
    }

    /// <summary>Returns all meetings of a period that are over, earliest first.</summary>
    public async Task<IReadOnlyList<Appointment>> ExportOutcomesAsync(
        Caller caller,
        MeetingFilter filter,
        CancellationToken cancellationToken
    )
    {
        await actions.Authorize(caller, MeetingScopes.Manage).RecordReadAsync(MeetingAudit.ExportOutcomes);
        var outcomes = filter.ToOutcomeFilter(organisation.Zone) with { IsOver = true };
        List<Appointment> rows = [];
        for (var offset = 0; ; offset += AppointmentStore.MaxResults)
        {
            var query = new ListQuery(Sort: "start", Offset: offset, Limit: AppointmentStore.MaxResults);
            var page = await list.ListAsync(query, only: null, from: null, hostKeys: null, outcomes, cancellationToken);
            if (page.Total > MaxExportedMeetings)
            {
                throw ProblemException.ForField(
                    "to",
                    Translatable(
                        "This period has more than {count} meetings. Choose a shorter one.",
                        MaxExportedMeetings
                    )
                );
            }

            rows.AddRange(await appointments.DescribeAsync(page.Items, cancellationToken));
            if (page.Items.Count < AppointmentStore.MaxResults)
            {
                // A meeting that ends during the export moves the later ones by a row.
                return await WithoutSamplesAsync(
                    [.. rows.DistinctBy(row => (row.Meeting.Number, row.Meeting.Occurrence))],
                    cancellationToken
                );
            }
        }
    }

    /// <summary>Returns the waiting guests about whom the caller is alerted. A host is alerted first.</summary>
    public async Task<IReadOnlyList<(WaitingMeeting Meeting, string HostNames)>> ListAlertsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var waiting = (await ListWaitingAsync(caller, new(), cancellationToken)).Items;
        var described = await DescribeAsync([.. waiting.Select(meeting => meeting.Id)], cancellationToken);
        var alerts =
            from meeting in waiting
            join appointment in described on meeting.Id equals appointment.Meeting.Id
            where appointment.Alerts(GetHostKeys(caller), meeting.Since, time.GetUtcNow())
            select (meeting, appointment.HostNames);
        return [.. alerts];
    }

    public async Task<Appointment> GetAppointmentAsync(Caller caller, Guid id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        return await DescribeAsync([id], cancellationToken) is [var appointment]
            ? appointment
            : throw new ProblemException(MeetingProblems.UnknownMeeting);
    }

    /// <summary>Returns a meeting's hosts and their clashes. The calling code must check access.</summary>
    /// <remarks>A clash has only times, because the caller may have no right to the other meeting.</remarks>
    public async Task<HostSummary> DescribeHostsAsync(MeetingInfo meeting, CancellationToken cancellationToken) =>
        await DescribeAsync([meeting.Id], cancellationToken) is [var appointment]
            ? HostSummary.From(appointment, await ListBusyAsync([appointment], cancellationToken))
            : HostSummary.None;

    /// <summary>Returns the open meetings in which guests are waiting, longest wait first.</summary>
    public async Task<ListPage<WaitingMeeting>> ListWaitingAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, MeetingScopes.Manage);
        var guests = (await grains.GetWaitingRoomGrain().ListAsync()).ToLookup(guest => guest.Meeting);
        IReadOnlyList<ListedMeeting> listed = [];

        // Every open console polls this list, so it runs no statement while it is empty.
        if (guests.Count > 0)
        {
            await access.RecordReadAsync(MeetingAudit.ListWaiting);
            var ids = guests.Select(group => group.Key).ToList();
            listed = (await list.ListAsync(new(Limit: ids.Count), ids, from: null, cancellationToken)).Items;
        }

        return listed
            .Where(meeting => meeting.Closed is null)
            .Select(meeting => WaitingMeeting.From(meeting, [.. guests[meeting.Id]]))
            .OrderBy(meeting => meeting.Since)
            .Page(query, meeting => meeting.Name);
    }

    /// <summary>Returns the IDs of the meetings in which guests are waiting.</summary>
    public async Task<HashSet<Guid>> GetWaitingIdsAsync(Caller caller)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        return [.. (await grains.GetWaitingRoomGrain().ListAsync()).Select(guest => guest.Meeting)];
    }

    /// <summary>Returns a meeting by the number that identifies it in console URLs.</summary>
    public async Task<MeetingInfo> FindAsync(Caller caller, long number, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        var listed = await list.FindAsync(number, cancellationToken)
            ?? throw new ProblemException(MeetingProblems.UnknownMeeting);
        return await meetings.GetAsync(new(listed.Id));
    }

    public async Task<long> GetNumberAsync(Caller caller, MeetingInfo meeting, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        return (await list.ListAsync(new(), [meeting.Id], from: null, cancellationToken)).Items[0].Number;
    }

    public async Task<MeetingAttendance> GetAttendanceAsync(
        Caller caller,
        MeetingReference reference,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, MeetingScopes.Manage);
        var meeting = await meetings.GetAsync(reference);
        await access.RecordReadAsync(MeetingAudit.GetAttendance, subject: $"{meeting.Id}");
        var server = grains.GetBbbServerGrain(meeting.Server);
        return new(
            meeting.Server,
            (await server.GetStatusAsync()).Answers,
            await server.GetAttendeesAsync(meeting.Id),
            await invitations.ListAsync(meeting.Id, cancellationToken),
            await grains.GetMeetingGrain(meeting.Id).GetAttendanceAsync(),
            await grains.GetMeetingGrain(meeting.Id).GetWaitsAsync()
        );
    }

    /// <summary>Samples have rows in a report only while there is no real meeting.</summary>
    private async Task<List<Appointment>> WithoutSamplesAsync(
        List<Appointment> rows,
        CancellationToken cancellationToken
    )
    {
        var sample = rows.Find(row => SampleIds.IsSample(row.Meeting.Slug))?.Meeting.Slug;
        return sample is not null && await list.HasOtherSlugAsync(sample, cancellationToken)
            ? rows.FindAll(row => row.Meeting.Slug != sample)
            : rows;
    }

    /// <summary>Single sign-on creates no account, and portals name hosts in text, so the name counts too.</summary>
    private static string[] GetHostKeys(Caller caller) => [caller.Id, MeetingHost.GetOutsideKey(caller.Name)];

    /// <summary>Returns the keys of the hosts whose meetings a filter asks for, or null for all meetings.</summary>
    private async Task<string[]?> FindHostKeysAsync(
        Caller caller,
        MeetingFilter filter,
        CancellationToken cancellationToken
    )
    {
        if (filter.Host is not { } host)
        {
            return filter.Mine ? GetHostKeys(caller) : null;
        }

        var nameKey = MeetingHost.GetOutsideKey(host);
        var similar = await accounts.FindByNameAsync(host, AppointmentStore.MaxResults, cancellationToken);
        var namesakes = similar.Where(account => MeetingHost.GetOutsideKey(account.Name) == nameKey);
        return [ColumnText.Truncate(host), nameKey, .. namesakes.Select(account => account.Id)];
    }

    private async Task<IReadOnlyList<Appointment>> DescribeAsync(Guid[] ids, CancellationToken cancellationToken)
    {
        if (ids.Length == 0)
        {
            return [];
        }

        var page = await list.ListAsync(new(Limit: ids.Length), ids, from: null, cancellationToken);
        return await appointments.DescribeAsync(page.Items, cancellationToken);
    }

    /// <summary>Returns the open meetings that the hosts have in the period of the rows that are not over.</summary>
    private async Task<IReadOnlyList<Appointment>> ListBusyAsync(
        IEnumerable<Appointment> rows,
        CancellationToken cancellationToken
    )
    {
        var ahead = rows.Where(row => !row.IsOver(time.GetUtcNow()) && row.PersonalHosts.Any()).ToList();
        if (ahead.Min(row => row.Meeting.Start) is not { } start || ahead.Max(row => row.End) is not { } end)
        {
            return [];
        }

        var keys = ahead.SelectMany(row => row.PersonalHosts).Select(host => host.Key);
        return await appointments.ListOpenAsync(keys, new(start, end), cancellationToken);
    }
}
