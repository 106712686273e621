namespace Actors.Permits;

/// <summary>A stored revision of a monthly report.</summary>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was emailed with its workbook, or null.</param>
public sealed record StoredReport(
    MonthlyReport Report,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt
)
{
    /// <summary>When any revision was last emailed, by itself or in a correction, or null.</summary>
    public DateTimeOffset? NotifiedAt { get; init; }

    /// <summary>The revision that was emailed then.</summary>
    public int? NotifiedRevision { get; init; }
}
