namespace Actors.Printing;

/// <summary>The result of submitting a print job. Exactly one of the properties is set.</summary>
/// <param name="Status">The terminal's response, or null if a quota rejected the job first.</param>
/// <param name="ExceededQuota">The quota that has too few sheets left, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.submission-outcome")]
public sealed record PrintSubmissionOutcome(QueueStatus? Status, QuotaOutcome? ExceededQuota);
