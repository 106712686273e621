namespace Actors.Tallying.Attendees;

/// <summary>
/// Selects attendees. A zone or a day selects those who are entitled to enter there and then, and those who did enter.
/// </summary>
/// <param name="Rules">The campaign's current rules, which define its days and who is entitled to enter.</param>
/// <param name="Now">The time up to which automatic check-outs apply.</param>
/// <param name="Status">One of <see cref="AttendeeStatuses"/>.</param>
/// <param name="ZoneId">The ID of an existing zone, or null for all zones.</param>
/// <param name="Day">A day (see <see cref="ZoneDays"/>), or null for all days.</param>
/// <param name="Type">The ID of a ticket type, or null for all certificates.</param>
public sealed record AttendeeFilter(
    EntryRules Rules,
    DateTimeOffset Now,
    string Status = AttendeeStatuses.All,
    string? ZoneId = null,
    DateOnly? Day = null,
    string? Type = null
)
{
    /// <summary>The fields to which a list's search is limited, or null to search all data and metadata.</summary>
    public VisibleFields? SearchedFields { get; init; }

    /// <summary>The whole email address or ticket number that the attendees in a list must have, or null.</summary>
    public string? EmailOrReference { get; init; }

    /// <summary>The whole given name or surname that the attendees in a list must have, or null.</summary>
    public string? WholeName { get; init; }

    /// <summary>The tickets of a readiness finding, or null for all.</summary>
    public TicketSelection? Selection { get; init; }

    /// <summary>The session whose tickets to select, with the others that are expected at it or came. Null for all.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>One of <see cref="PassFilters"/>, or null for all tickets.</summary>
    public string? Pass { get; init; }

    /// <summary>A session is over if the validity of its tickets ends by this time.</summary>
    internal DateTimeOffset EndedValidity => Now.AddMinutes(EventSession.MinMarginMinutes);

    internal bool IsToday => Day is not null && Day == ZoneDays.GetDay(Rules, Rules.Zones[0], Now);

    internal IEnumerable<Zone> Zones => Rules.Zones.Where(zone => ZoneId is null || zone.Id == ZoneId);

    /// <summary>Returns the period that the filter covers in a zone.</summary>
    internal TimeWindow GetPeriod(Zone zone) =>
        Day is { } day ? ZoneDays.GetPeriod(Rules, zone, day) : Entitlements.Always;

    /// <summary>
    /// Returns the part of <see cref="GetPeriod"/> between the event's start and now, which can be empty. Only a ticket
    /// that could enter in this part can be a no-show.
    /// </summary>
    internal TimeWindow GetElapsedPeriod(Zone zone)
    {
        // Another zone's day can begin at midnight, while the main zone is still on the day before.
        var isFutureDay = Day > ZoneDays.GetDay(Rules, Rules.Zones[0], Now);
        if (isFutureDay || Day < Rules.Event.StartDate)
        {
            return new TimeWindow(Now, Now);
        }

        var start = EventHours.GetEventWindow(Rules)?.From ?? Entitlements.Always.From;
        return Entitlements.GetOverlap(GetPeriod(zone), new TimeWindow(start, Now));
    }
}
