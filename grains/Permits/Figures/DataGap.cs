namespace Actors.Permits;

/// <summary>Why the stored dossiers may not cover a whole period.</summary>
/// <param name="Since">When the gap began, in the organisation's time zone, or null if the source was never read.</param>
/// <param name="IsSourceLate">
/// Whether the source has not answered since then. Otherwise, no dossier has arrived or changed since then.
/// </param>
public sealed record DataGap(DateTime? Since, bool IsSourceLate)
{
    public string DescribeForAlerts(Language language) =>
        $"{Describe(language)} {language.L("Some of these dossiers may already have been dealt with.")}";

    public string Describe(Language language)
    {
        if (Since is not { } since)
        {
            return language.L("The source of dossiers has not been read completely yet, so dossiers may be missing.");
        }

        var time = language.JoinDateAndTime(
            language.FormatDate(DateOnly.FromDateTime(since)),
            language.FormatTime(TimeOnly.FromDateTime(since))
        );
        return IsSourceLate
            ? language.L("The data goes up to {time}, when the source of dossiers last answered.", time)
            : language.L("No dossier has arrived or changed since {time}.", time);
    }
}
