namespace Actors.Permits;

/// <summary>A stored revision of a monthly report.</summary>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was emailed, or null.</param>
public sealed record StoredReport(
    MonthlyReport Report,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt
);
