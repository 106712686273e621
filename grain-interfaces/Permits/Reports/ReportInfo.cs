namespace Actors.Permits;

/// <summary>The status of a monthly report.</summary>
/// <param name="Revision">Starts at 1 and increases each time the content changes.</param>
/// <param name="MailedAt">When this revision was queued for email delivery, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.report-info")]
public sealed record ReportInfo(int Revision, DateTimeOffset ComputedAt, DateTimeOffset? MailedAt);
