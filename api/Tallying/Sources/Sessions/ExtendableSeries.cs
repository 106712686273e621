using Actors.Api.Repeats;

namespace Actors.Api.Tallying.Sources;

/// <summary>A series that is stored, or that is proposed for sessions that belong to none.</summary>
/// <param name="Adopted">The sessions that join a proposed series when it is extended.</param>
internal sealed record ExtendableSeries(SessionSeries Series, ImmutableArray<Guid> Adopted)
{
    public bool IsProposed => !Adopted.IsEmpty;

    public DateOnly LastDay => Series.Rule.GetDay(Series.LastOriginal);

    /// <summary>Returns the series that give exactly these sessions, or none.</summary>
    public static IEnumerable<ExtendableSeries> Propose(IReadOnlyList<EventSession> sessions, TimeZoneInfo zone)
    {
        var byTimes = sessions.ToLookup(session => new TimeWindow(session.Start, session.End));
        foreach (var (rule, dates) in RepeatProposal.Find(byTimes.Select(same => same.Key), zone, hasSlots: true))
        {
            var members = dates.SelectMany(date => byTimes[date.Times]).ToList();
            var places = members.GroupBy(session => session.Places).MaxBy(same => same.Count())!.Key;
            var series = SessionRules.CreateSeries(rule, dates[^1].Original, places);
            yield return new(series, [.. members.Select(session => session.Id)]);
        }
    }
}

/// <summary>The series of an event.</summary>
/// <param name="HasOtherSessions">Whether some sessions belong to none of them.</param>
internal sealed record EventSeries(IReadOnlyList<ExtendableSeries> Items, bool HasOtherSessions);
