namespace Actors.Tallying.Attendees;

/// <summary>Says for which day a campaign's check-ins count.</summary>
/// <remarks>It reads the copy of the rules in <c>tally_campaign_details</c>, because no grain runs in an upgrade.</remarks>
/// <param name="rules">Null if the rules were never changed. The campaign then has the organisation's days.</param>
internal sealed class VisitCalendar(AttendanceRules? rules, Totals totals)
{
    private const string SelectDetails =
        "SELECT details, day_ends FROM tally_campaign_details WHERE campaign = @campaign";
    private const string SelectSessions =
        "SELECT id, starts_at, ends_at, is_called_off FROM tally_session WHERE campaign = @campaign";

    /// <summary>See the constructor of <see cref="AttendanceRules"/>.</summary>
    private static readonly TimeSpan s_margin = TimeSpan.FromDays(2);

    /// <summary>Returns a calendar for the times from one to another.</summary>
    public static async Task<VisitCalendar> LoadAsync(
        Tables tables,
        Totals totals,
        string campaign,
        TimeWindow times,
        CancellationToken cancellationToken
    )
    {
        var details = await tables.FindAsync<DetailsRow>(SelectDetails, new { campaign }, cancellationToken);
        if (details?.ToRules() is not { } entryRules)
        {
            return new(rules: null, totals);
        }

        var window = new TimeWindow(times.From - s_margin, times.Until + s_margin);
        var store = new EventSessionStore(tables);
        var sessions = entryRules.Event.HasSessions
            ? await store.ListAsync(campaign, window, EventSession.MaxPerCampaign, cancellationToken)
            : [];
        var runs = sessions.IsEmpty
            ? []
            : await new SessionRunStore(tables).ListAsync(campaign, window, cancellationToken);
        return new(new(entryRules, sessions, runs), totals);
    }

    /// <summary>Returns a calendar for all times.</summary>
    public static async Task<VisitCalendar> LoadAsync(RebuildTables tables, string campaign)
    {
        if (await tables.ListAsync<DetailsRow>(SelectDetails, new { campaign }) is not [var details])
        {
            return new(rules: null, tables.Totals);
        }

        var sessions = await tables.ListAsync<SessionRow>(SelectSessions, new { campaign });
        return new(new(details.ToRules(), sessions.Select(row => row.ToSession())), tables.Totals);
    }

    /// <summary>Returns the day of the register's date for an entry.</summary>
    public DateOnly GetDayOfEntry(DateTimeOffset time, Guid? ticketSessionId, Guid? entrySessionId) =>
        rules?.GetDate(time, ticketSessionId, entrySessionId).Day ?? totals.GetDay(time);

    public DateOnly GetDay(DateTimeOffset time) => rules?.GetDay(time) ?? totals.GetDay(time);

    private sealed record DetailsRow(string Details, string DayEnds)
    {
        public EntryRules ToRules()
        {
            var main = new Zone(Zone.MainId, DayEnds: TimeOnly.Parse(DayEnds, CultureInfo.InvariantCulture));
            return new(DateTimeOffset.UnixEpoch, EventDetailsColumn.Parse(Details)!, [main], []);
        }
    }

    private sealed record SessionRow(Guid Id, DateTimeOffset StartsAt, DateTimeOffset EndsAt, bool IsCalledOff)
    {
        public EventSession ToSession() => new(Id, StartsAt, EndsAt, Places: null, IsCalledOff);
    }
}
