using Actors.Api.Samples;

namespace Actors.Api.Permits;

/// <summary>A department with a year of dossiers, which fill the alerts, the reports and the overview.</summary>
/// <remarks>The dossiers have no number and no address, so they grant no permit and cause no email.</remarks>
/// <param name="Size">The number of decisions that it has in every month.</param>
internal sealed record SampleDepartment(DossierGroup Group, int Size, DateTimeOffset CreatedAt)
{
    private const int ReportedMonths = 3;
    private const int FirstDecisionDay = 2;
    private const int DecisionDays = 25;

    /// <summary>The decisions of each month beyond <see cref="Size"/>, oldest first. The last month is this one.</summary>
    private static readonly int[] s_extraDecisions = [1, 2, 2, 4, 5, 7, 4, 1, 6, 5, 3, 4];

    private static readonly string[] s_nationalities = ["Canada", "Mali", "Vietnam"];

    private static readonly DossierState[] s_decisions =
    [
        DossierState.Closed,
        DossierState.Closed,
        DossierState.Refused,
        DossierState.Closed,
        DossierState.Closed,
        DossierState.Closed,
        DossierState.WithoutContinuation,
    ];

    public static SampleDepartment[] List(SampleSet samples)
    {
        var language = samples.GetLanguage();
        return
        [
            new(new(samples.DeriveId("north"), language.L("North (sample)")), Size: 5, samples.CreatedAt),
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
        yield return Decide(DossierState.Refused, CreatedAt.AddDays(-2), delay: 9) with
        {
            Messages = [new(IsOurs: false, yesterday, yesterday)],
        };

        // The rest of this month's decisions are still to come, so those dossiers are in the backlog.
        var firstMonth = calendar.GetFirstDayOfMonth(CreatedAt).AddMonths(1 - s_extraDecisions.Length);
        foreach (var (index, extra) in s_extraDecisions.Index())
        {
            var count = Size + extra;
            for (var turn = 0; turn < count; turn++)
            {
                var day = firstMonth.AddMonths(index).AddDays(FirstDecisionDay + (turn * DecisionDays / count));
                var at = calendar.GetStartOfDay(day).AddHours(10);
                yield return at < yesterday
                    ? Decide(s_decisions[number % s_decisions.Length], at, delay: (3 * extra) + (number * 7 % 24) + 2)
                    : Submit(yesterday.AddHours(-turn));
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

        Dossier Decide(DossierState state, DateTimeOffset at, int delay)
        {
            var day = calendar.GetLocalDate(at);
            var submitted = Submit(at.AddDays(-delay));
            var months = number % 2 == 0 ? 2 : 9;
            return submitted with { State = state, ProcessedAt = at, Starts = day, Ends = day.AddMonths(months) };
        }
    }
}
