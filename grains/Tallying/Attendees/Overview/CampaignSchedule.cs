namespace Actors.Tallying.Attendees;

/// <summary>A campaign with the facts that tell whether it is upcoming, running or finished.</summary>
/// <param name="LastScanAt">When the latest scan was uploaded, or null if the scan log has none.</param>
public sealed record CampaignSchedule(
    string Slug,
    string Name,
    DateTimeOffset CreatedAt,
    CampaignStage Stage,
    bool IsArchived,
    EventDetails Details,
    DateTimeOffset? LastScanAt
)
{
    /// <summary>How long a campaign counts as running after a scan, unless that was a rehearsal.</summary>
    public static TimeSpan ActivityWindow { get; } = TimeSpan.FromHours(4);

    /// <summary>Returns the start of today for a running series that began earlier, or else null.</summary>
    /// <remarks>Overviews count from then, because a series can run for years.</remarks>
    public DateTimeOffset? FindTotalsStart(DateTimeOffset now)
    {
        var today = EventDays.GetDate(now, Details);
        return Details.HasSessions && Details.StartDate < today && GetPhase(now) == CampaignPhase.Running
            ? ZoneDays.GetPeriod(Details, TimeOnly.MinValue, today).From
            : null;
    }

    public CampaignPhase GetPhase(DateTimeOffset now)
    {
        if (IsArchived)
        {
            return CampaignPhase.Archived;
        }

        if (Stage != CampaignStage.Open)
        {
            return CampaignPhase.Finished;
        }

        var hours = new EventHours(Details, dayEnds: TimeOnly.MinValue);
        var opensAt = EarlyEntry.GetCutoff(hours);
        if (now < opensAt)
        {
            // Until the same instant, the desk and the scanners say that the event has not started.
            return CampaignPhase.Upcoming;
        }

        if (now - LastScanAt < ActivityWindow && !(LastScanAt < opensAt))
        {
            return CampaignPhase.Running;
        }

        if ((Details.StartDate ?? Details.EndDate) is not { } first)
        {
            return LastScanAt is null ? CampaignPhase.Upcoming : CampaignPhase.Finished;
        }

        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, TimeZones.Find(Details.TimeZone)).DateTime);
        var end = hours.GetPeriod()?.End;
        return today <= (Details.EndDate ?? first) || now < end ? CampaignPhase.Running : CampaignPhase.Finished;
    }
}
