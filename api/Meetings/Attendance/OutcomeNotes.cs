namespace Actors.Api.Meetings;

/// <summary>Says, on the page and in the workbook, what a period's totals and rows lack.</summary>
internal static class OutcomeNotes
{
    public static IEnumerable<string> List(OutcomeCounts counts, Language language)
    {
        if (counts.ListCompleteFrom is { } listed)
        {
            yield return language.L(
                "The list of meetings is complete from {date}. Some earlier meetings or participants have been deleted.",
                language.FormatDate(listed)
            );
        }

        if (counts.CompleteFrom is { } counted)
        {
            yield return language.L(
                "Figures before {date} may be too low, because older records had been deleted before Actors kept totals.",
                language.FormatDate(counted)
            );
        }
        else if (counts.ListCompleteFrom is not null)
        {
            yield return language.L("The totals still include them.");
        }
    }
}
