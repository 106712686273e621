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

    /// <summary>Whether the figures leave out erased or expired dossiers, because the period is not a month.</summary>
    public bool OmitsRemoved { get; init; }

    /// <summary>Whether the figures count erased or expired dossiers, and so exceed the lists behind them.</summary>
    public bool CountsRemoved { get; init; }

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
    public IEnumerable<LocalizableText> ListFootnotes(IReadOnlyList<Figures> shown)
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

        if (CountsRemoved)
        {
            yield return Translatable(
                "The figures include records that were erased or have expired, which are no longer listed."
            );
        }

        if (OmitsRemoved)
        {
            yield return Translatable(
                "Records that were erased or have expired count only in the figures of whole months."
            );
        }
    }
}
