namespace Actors.Api.Tallying.Sources;

/// <summary>
/// New dates, times or a new time zone, in the same form as when saving a campaign, and what moves with them. Omitted
/// values stay, so an empty request moves what an earlier change has left behind. A first day without a last day
/// keeps the length of the event.
/// </summary>
/// <param name="TicketTypes">Whether the days of ticket types move, and the days in their names.</param>
/// <param name="Zones">Whether the opening times of zones move.</param>
/// <param name="Certificates">Whether the certificates' own validity moves.</param>
/// <param name="Readers">Whether the validity of readers moves. An expired reader stays expired.</param>
/// <param name="Anonymisation">Whether a postponed anonymisation moves with the last day.</param>
/// <param name="PastCertificates">Whether certificates for dates on which the event took place move.</param>
/// <param name="SignUp">Whether the opening and closing times of sign-up move.</param>
/// <param name="Notify">Whether the holders of tickets and the waiting list get an email.</param>
public sealed record MoveEventRequest(
    string? StartDate = null,
    string? EndDate = null,
    string? StartTime = null,
    string? EndTime = null,
    string? TimeZone = null,
    bool TicketTypes = true,
    bool Zones = true,
    bool Certificates = true,
    bool Readers = true,
    bool Anonymisation = true,
    bool PastCertificates = false,
    bool SignUp = true,
    bool Notify = true
)
{
    /// <summary>A place that the console replaces together with the dates, so that one email tells both.</summary>
    internal string? Place { get; init; }

    /// <summary>Returns a request to save a campaign with these dates and times.</summary>
    internal SaveCampaign ApplyTo(SaveCampaign campaign) =>
        campaign with
        {
            StartDate = StartDate,
            EndDate = EndDate,
            StartTime = StartTime,
            EndTime = EndTime,
            TimeZone = TimeZone,
        };

    /// <exception cref="ProblemException">The place is not valid.</exception>
    internal string? ParseVenue(EventDetails current) =>
        Place is null
            ? null
            : EntryRulesParser.ParseEventDetails(new SaveCampaign(Name: "", Place: Place), current).Venue;

    /// <exception cref="ProblemException">A value is not valid.</exception>
    internal EventDetails ParseSchedule(EventDetails current)
    {
        var request = ApplyTo(new SaveCampaign(Name: ""));
        if (EndDate is null && current.EndDate?.DayNumber - current.StartDate?.DayNumber is { } days)
        {
            var start = EntryRulesParser.ParseEventDetails(request, current with { EndDate = null }).StartDate;
            var end = start?.AddDays(days).ToString(EntryRulesParser.DateFormat, CultureInfo.InvariantCulture);
            request = request with { EndDate = end ?? "" };
        }

        return EntryRulesParser.ParseEventDetails(request, current).GetSchedule();
    }
}
