namespace Actors.Permits;

/// <summary>The dossiers that one department accepted, refused or dismissed in one month.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="AcceptedLong">The accepted permits that last 91 days or more, counting the first and last day.</param>
/// <param name="AcceptedShort">The accepted permits that last 90 days or less, or have no dates.</param>
/// <param name="Filed">Dossiers dismissed without a decision.</param>
public sealed record MonthlyReport(
    DossierGroup Group,
    DateOnly Month,
    ReportCategory AcceptedLong,
    ReportCategory AcceptedShort,
    ReportCategory Refused,
    ReportCategory Filed
)
{
    /// <summary>Stands for the department in a report on all of them. No dossier can have its ID.</summary>
    public static DossierGroup AllDepartments { get; } = new("*", "");

    /// <summary>Returns the keys of all categories, without the placeholders of removed dossiers.</summary>
    internal IEnumerable<string> GetKnownKeys() =>
        new[] { AcceptedLong, AcceptedShort, Refused, Filed }.SelectMany(category => category.GetKnownKeys());

    /// <summary>Replaces keys by placeholders, so that the counts do not change.</summary>
    internal MonthlyReport WithoutKeys(IReadOnlySet<string> removed) =>
        this with
        {
            AcceptedLong = AcceptedLong.WithoutKeys(removed),
            AcceptedShort = AcceptedShort.WithoutKeys(removed),
            Refused = Refused.WithoutKeys(removed),
            Filed = Filed.WithoutKeys(removed),
        };
}
