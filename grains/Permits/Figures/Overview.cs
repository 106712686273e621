namespace Actors.Permits;

/// <summary>The figures that the overview page, the emails and the workbooks show.</summary>
/// <param name="Previous">The figures of <see cref="FigurePeriod.GetPrevious"/>.</param>
public sealed record Overview(FigurePeriod Period, Figures Current, Figures Previous)
{
    /// <summary>The department that the figures are limited to, or null for the whole office.</summary>
    public DossierGroup? Department { get; init; }

    /// <summary>Twelve months, oldest first, up to the one in which the period ends.</summary>
    public ImmutableArray<Figures> Months { get; init; } = [];

    /// <summary>The departments that the figures cover, by ID.</summary>
    public ImmutableArray<DepartmentStatistics> Departments { get; init; } = [];

    /// <summary>Whether the figures of <see cref="Metric.OfRegister"/> apply.</summary>
    public bool HasRegister { get; init; }

    /// <summary>Whether the figures of <see cref="Metric.OfDossiers"/> apply.</summary>
    public bool HasDossiers { get; init; }

    /// <summary>Why the dossiers may not cover the whole period, or null.</summary>
    public DataGap? Gap { get; init; }

    /// <summary>Whether a period has only a part of a month whose removed records count on its first day.</summary>
    public bool SplitsUndatedMonth { get; init; }

    /// <summary>The first day whose dossiers are all still listed, or null if those of the period are.</summary>
    public DateOnly? ListsCompleteFrom { get; init; }

    /// <summary>Says from when the lists of dossiers are complete.</summary>
    public static LocalizableText DescribeListGap(DateOnly completeFrom, Language language) =>
        Translatable(
            "Lists of dossiers are complete from {date}. The figures also count earlier dossiers that have been deleted since.",
            language.FormatDate(completeFrom)
        );

    /// <summary>Returns the sentences that say how the figures are counted.</summary>
    public IEnumerable<LocalizableText> ListDefinitions()
    {
        if (HasDossiers)
        {
            yield return Translatable(
                "A delay runs from submission to decision, in calendar days. The backlog and the open alerts are those at the end of the period."
            );
        }

        if (HasRegister)
        {
            yield return Translatable(
                "Permits and renewals count on the day on which they were entered or imported. Checks are those of the public and of wardens."
            );
        }
    }

    /// <summary>Returns the footnotes for some of the figures, such as those of the twelve months.</summary>
    public IEnumerable<LocalizableText> ListFootnotes(IReadOnlyList<Figures> shown, Language language)
    {
        if (HasDossiers && shown.Any(figures => figures.LacksRemovedDossiers))
        {
            yield return Translatable(
                "* Incomplete: dossiers of that month were deleted, and only their decisions were kept."
            );
        }

        if (HasRegister && shown.Any(figures => figures.HasUncountedDays))
        {
            yield return Translatable("* Incomplete: renewals and checks were not yet counted.");
        }

        if (HasDossiers && shown.Any(figures => figures.EstimatedDates > 0))
        {
            yield return Translatable(
                "Some dossiers lack the date of their submission or decision. They count on an estimated day, and not in the delays."
            );
        }

        if (HasDossiers && ListsCompleteFrom is { } completeFrom)
        {
            yield return DescribeListGap(completeFrom, language);
        }

        if (SplitsUndatedMonth)
        {
            yield return Translatable(
                "Of some deleted records, only the month is known. They count on its first day, and in the backlog on its last."
            );
        }
    }
}
