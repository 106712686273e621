namespace Actors.Printing;

/// <summary>The result of submitting a print job.</summary>
/// <param name="Status">The result of queuing the job, or null if the job would exceed a member's quota.</param>
/// <param name="ExceededQuota">The quota of the file owner who has too few sheets left, or null.</param>
/// <param name="DownloadName">For a lookup, the name whose download charges the print. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.submission-outcome")]
public sealed record PrintSubmissionOutcome(
    QueueStatus? Status,
    QuotaOutcome? ExceededQuota = null,
    string? DownloadName = null
);
