namespace Actors.Printing;

/// <summary>The result of submitting a print job. Exactly one of the properties is set.</summary>
/// <param name="Status">The result of queuing the job, or null if the job would exceed a member's quota.</param>
/// <param name="ExceededQuota">The quota of the file owner who has too few sheets left, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.submission-outcome")]
public sealed record PrintSubmissionOutcome(QueueStatus? Status, QuotaOutcome? ExceededQuota);
