namespace Actors.Api.Permits;

/// <summary>A monthly report.</summary>
/// <param name="Month">The month, such as <c>2026-01</c>.</param>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was emailed, by itself or in a correction, or null.</param>
/// <param name="MailFailed">Whether that email failed for one of its recipients.</param>
/// <param name="AcceptedLong">The number of accepted permits that last 91 days or more.</param>
/// <param name="AcceptedShort">The number of accepted permits that last 90 days or less, or have no dates.</param>
/// <param name="Filed">The number of dossiers dismissed without a decision.</param>
/// <param name="Url">The download URL of the Excel workbook.</param>
public sealed record MonthlyReportResponse(
    DossierGroup Group,
    string Month,
    int Revision,
    DateTimeOffset ComputedAt,
    DateTimeOffset? MailedAt,
    bool MailFailed,
    int AcceptedLong,
    int AcceptedShort,
    int Refused,
    int Filed,
    string Url
)
{
    /// <summary>When this or an earlier revision was last emailed, or null.</summary>
    public DateTimeOffset? LastMailedAt { get; init; }

    public static MonthlyReportResponse From(StoredReport stored, bool hasMailFailed)
    {
        var report = stored.Report;
        var group = Uri.EscapeDataString(report.Group.Id);
        var url = $"/api/permits/reports/{group}/{report.Month:yyyy-MM}/report.xlsx";
        return new(
            report.Group,
            $"{report.Month:yyyy-MM}",
            stored.Revision,
            stored.ComputedAt,
            stored.MailedAt ?? (stored.NotifiedRevision == stored.Revision ? stored.NotifiedAt : null),
            hasMailFailed,
            report.AcceptedLong.Keys.Length,
            report.AcceptedShort.Keys.Length,
            report.Refused.Keys.Length,
            report.Filed.Keys.Length,
            url
        )
        {
            LastMailedAt = stored.NotifiedAt,
        };
    }
}
