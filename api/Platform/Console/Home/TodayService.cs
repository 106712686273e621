using Actors.Api.Meetings;
using Actors.Api.Operations;
using Actors.Api.Printing;
using Actors.Api.Tallying;

namespace Actors.Api.StaffConsole.Home;

/// <summary>Collects the content of the home page from the capabilities.</summary>
internal sealed class TodayService(
    EventOverviewService events,
    MeetingStaffService staff,
    MeetingList meetingList,
    TerminalService terminals,
    AlertStore alerts,
    StatusService status,
    PollCache cache,
    SetupChecklist checklist,
    OrganisationProvider organisations,
    PublicOptions publicOptions,
    TimeProvider time
)
{
    private const int MaxMeetings = 50;

    /// <summary>Reads today's content. While the silo or the database is down, it has only the status.</summary>
    public async Task<Today> GetAsync(Caller caller, CancellationToken cancellationToken)
    {
        var organisation = organisations.Current;
        var report = caller.HasScope(Scopes.ConsoleRead) ? await GetStatusAsync(caller, cancellationToken) : null;
        var today = new Today([], [], [], PermitAlerts: 0, report, []);
        if (report is { GrainsAnswer: false } or { Stored: null })
        {
            return today;
        }

        if (organisation.IsEnabled(TallyingModule.Product))
        {
            today = today with { Events = await events.ListCurrentAsync(caller, cancellationToken) };
        }

        if (organisation.IsEnabled(MeetingsModule.Product) && caller.HasScope(MeetingScopes.Manage))
        {
            today = today with { Meetings = await ListMeetingsAsync(caller, cancellationToken) };
        }

        if (organisation.IsEnabled(PrintingModule.Product) && caller.HasScope(PrintScopes.TerminalService))
        {
            today = today with { Terminals = await terminals.ListTerminalsAsync(caller, cancellationToken) };
        }

        if (organisation.IsEnabled(PermitsModule.Product) && caller.HasScope(PermitScopes.Read))
        {
            var search = new AlertSearch(Open: true, Handled: false, Snoozed: false);
            var page = await alerts.SearchAsync(search, new(Limit: 1), time.GetUtcNow(), cancellationToken);
            today = today with { PermitAlerts = page.Total };
        }

        return today with
        {
            SetupSteps = await checklist.ListAsync(caller, cancellationToken),
        };
    }

    /// <summary>
    /// The status counts every queue, so open consoles share it. The scopes are the key, because they determine which
    /// events it may mention.
    /// </summary>
    private Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken) =>
        cache.ReadAsync(
            caller,
            string.Join(' ', caller.Scopes),
            cancel => status.GetStatusAsync(caller, cancel),
            cancellationToken
        );

    private async Task<IReadOnlyList<ListedMeeting>> ListMeetingsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var zone = publicOptions.Zone;
        var date = zone.ToLocalTime(time.GetUtcNow()).Date;
        var end = zone.ToInstant(date.AddDays(1));

        // Listing meetings is recorded as access to personal data, so do it only if there is one to show.
        var next = await meetingList.ListAsync(new(Limit: 1), only: null, zone.ToInstant(date), cancellationToken);
        if (!next.Items.Any(meeting => meeting.Start < end))
        {
            return [];
        }

        var query = new ListQuery(Limit: MaxMeetings);
        var page = await staff.ListAsync(caller, query, running: false, upcoming: true, cancellationToken);
        return [.. page.Items.Where(meeting => meeting.Start < end)];
    }
}
