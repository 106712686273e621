namespace Actors.Permits;

/// <summary>The measures of this module in the platform's totals. They are stored: never rename them.</summary>
/// <remarks>
/// A dimension is a department's ID, to which some measures add further parts after a slash. A <em>level</em> is stored
/// as its changes, so its value on a day is the sum of all days up to that one.
/// </remarks>
public static class PermitMeasures
{
    /// <summary>The kind under which the totals keep the departments' names.</summary>
    public const string Departments = "departments";

    /// <summary>What the totals keep the names of the kinds of permit under.</summary>
    public const string Kinds = "kinds";

    public const string Submitted = "permits.submitted";
    public const string Accepted = "permits.accepted";
    public const string Refused = "permits.refused";
    public const string Dismissed = "permits.dismissed";

    /// <summary>The permits that staff have entered or imported.</summary>
    public const string Issued = "permits.issued";

    public const string Renewed = "permits.renewed";

    /// <summary>Public checks and wardens' lookups.</summary>
    public const string Checked = "permits.checked";

    /// <summary>Decisions, by their delay in tenths of a day.</summary>
    internal const string Delay = "permits.delay";

    /// <summary>The level of undecided dossiers, by their index in <see cref="AgeBand.All"/>.</summary>
    internal const string Backlog = "permits.backlog";

    /// <summary>The submissions and decisions whose day is an estimate.</summary>
    internal const string Estimated = "permits.estimated";

    /// <summary>A level that <see cref="FigureObserver"/> records.</summary>
    internal const string OpenAlerts = "permits.open-alerts";

    /// <summary>The level of permits that are due for renewal, which <see cref="FigureObserver"/> records.</summary>
    internal const string Expiring = "permits.expiring";

    /// <summary>See <see cref="RemovedDecision"/>.</summary>
    internal const string Removed = "permits.removed";

    /// <summary>Marks the first day of a month that has removed records whose days are not known.</summary>
    internal const string ByMonthOnly = "permits.by-month-only";

    /// <summary>The removed dossiers of which only the decision is known, on the first day of its month.</summary>
    internal const string DecisionOnly = "permits.decision-only";

    /// <summary>The subject of the gap before renewals and checks were counted.</summary>
    internal const string RegisterGap = "permits.renewals-and-checks";

    /// <summary>The subject of the gap that erased and expired dossiers leave in the lists.</summary>
    internal const string DossierGap = "permits.dossiers";

    /// <summary>No department's ID contains it.</summary>
    internal const char Separator = '/';

    /// <summary>What precedes the kind's ID in a dimension of <see cref="Issued"/> and <see cref="Renewed"/>.</summary>
    internal static string KindPrefix { get; } = ManualPermits.Group.Id + Separator;

    /// <summary>Returns the ID of the kind of the permits that a total counts, or <see cref="PermitKinds.NoneId"/>.</summary>
    public static string GetKindId(PeriodTotal total)
    {
        if (total.Measure is not (Issued or Renewed))
        {
            return DossierKind.Id;
        }

        return total.Dimension.Split(Separator) is [_, var kind] ? kind : PermitKinds.NoneId;
    }
}
