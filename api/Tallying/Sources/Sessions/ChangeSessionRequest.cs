namespace Actors.Api.Tallying.Sources;

/// <summary>A move of a session, a new number of places, or both. Omitted properties are left unchanged.</summary>
/// <param name="Start">An ISO 8601 time. Without an offset, it is in the campaign's time zone.</param>
/// <param name="End">The exclusive end. If it is omitted, the session keeps its length.</param>
/// <param name="Places">The number of places. Lowering it revokes no ticket.</param>
/// <param name="Unlimited">Removes the limit of places, unless <c>places</c> is set.</param>
/// <param name="NotifyNotChosen">
/// False leaves out the holders of tickets without a session for which no one chose between every session and any.
/// </param>
public sealed record ChangeSessionRequest(
    string? Start = null,
    string? End = null,
    int? Places = null,
    bool Unlimited = false,
    bool NotifyNotChosen = true
)
{
    /// <exception cref="ProblemException">A time is not valid.</exception>
    internal SessionChange ToChange(EventSession current, TimeZoneInfo timeZone)
    {
        if (!Times.TryParse(Start, timeZone, out var start) || start?.Year >= SessionRules.MaxYear)
        {
            throw ScheduleProblems.ForTime("start");
        }

        if (!Times.TryParseEnd(End, timeZone, out var end))
        {
            throw ScheduleProblems.ForTime("end");
        }

        var from = start ?? current.Start;
        var times = SessionRules.ToWholeSeconds(from, end ?? (from + (current.End - current.Start)));
        return new(
            start is null && end is null ? null : times,
            Places is not null || Unlimited ? new PlaceLimit(Places) : null,
            NotifiesNotChosen: NotifyNotChosen
        );
    }
}
