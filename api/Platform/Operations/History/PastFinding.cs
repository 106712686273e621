namespace Actors.Api.Operations;

/// <summary>A finding in the history of the status page.</summary>
/// <param name="Subject">The same subject as in the status report.</param>
/// <param name="Message">The latest message. Names of records, such as events and scanners, are left out.</param>
/// <param name="Detail">The routes of slow or failing requests, or null.</param>
/// <param name="EndedAt">The end, or null if the finding still lasts.</param>
internal sealed record PastFinding(
    string Subject,
    FindingLevel Level,
    TranslatedText Message,
    string? Detail,
    DateTimeOffset StartedAt,
    DateTimeOffset? EndedAt
)
{
    public static PastFinding From(FindingPeriod period) =>
        new(
            period.Subject,
            period.Level,
            period.Message,
            period.Detail,
            period.StartedAt,
            period.HasEnded ? period.SeenAt : null
        );
}
