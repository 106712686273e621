using Actors.Api.Samples;

namespace Actors.Api.Permits;

/// <summary>A department with dossiers that fill the alerts, the reports and the weekly figures.</summary>
/// <remarks>The dossiers have no number and no address, so they grant no permit and cause no email.</remarks>
/// <param name="Size">The number of decisions in its quietest month.</param>
internal sealed record SampleDepartment(DossierGroup Group, int Size, DateTimeOffset CreatedAt)
{
    private const int ReportedMonths = 3;

    private static readonly string[] s_nationalities = ["Canada", "Mali", "Vietnam"];

    private static readonly DossierState[] s_decisions =
    [
        DossierState.Closed,
        DossierState.Closed,
        DossierState.Refused,
        DossierState.Closed,
        DossierState.WithoutContinuation,
    ];

    public static SampleDepartment[] List(SampleSet samples)
    {
        var language = samples.GetLanguage();
        return
        [
            new(new(samples.DeriveId("north"), language.L("North (sample)")), Size: 3, samples.CreatedAt),
            new(new(samples.DeriveId("south"), language.L("South (sample)")), Size: 1, samples.CreatedAt),
        ];
    }

    /// <summary>Returns the first days of the months that have a report, oldest first.</summary>
    public IEnumerable<DateOnly> ListMonths(WorkCalendar calendar) =>
        Enumerable.Range(-ReportedMonths, ReportedMonths).Select(calendar.GetFirstDayOfMonth(CreatedAt).AddMonths);

    /// <summary>Returns the dossiers. Their keys do not depend on the calendar.</summary>
    public IEnumerable<Dossier> ListDossiers(WorkCalendar calendar)
    {
        var number = 0;
        var yesterday = CreatedAt.AddDays(-1);

        // These three raise alerts: two are overdue, and one has an unanswered message.
        yield return Submit(CreatedAt.AddDays(-20));
        yield return Submit(CreatedAt.AddDays(-25)) with
        {
            State = DossierState.Received,
            ReceivedAt = CreatedAt.AddDays(-18),
        };
        yield return Decide(DossierState.Refused, CreatedAt.AddDays(-2)) with
        {
            Messages = [new(IsOurs: false, yesterday, yesterday)],
        };

        yield return Decide(DossierState.Closed, yesterday);
        foreach (var (index, month) in ListMonths(calendar).Index())
        {
            foreach (var state in s_decisions.Take(Size + index))
            {
                yield return Decide(state, calendar.GetStartOfDay(month.AddDays(14)));
            }
        }

        Dossier Submit(DateTimeOffset at)
        {
            number++;
            return new Dossier
            {
                Key = $"{Group.Id}-{number}",
                Group = Group,
                State = DossierState.Initiated,
                InitiatedAt = at,
                Nationality = s_nationalities[number % s_nationalities.Length],
            };
        }

        Dossier Decide(DossierState state, DateTimeOffset at)
        {
            var day = calendar.GetLocalDate(at);
            var submitted = Submit(at.AddDays(-Size - number));
            var months = number % 2 == 0 ? 2 : 9;
            return submitted with { State = state, ProcessedAt = at, Starts = day, Ends = day.AddMonths(months) };
        }
    }
}
