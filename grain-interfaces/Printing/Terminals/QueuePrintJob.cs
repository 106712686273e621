namespace Actors.Printing;

/// <summary>A request to print files as one job.</summary>
/// <param name="Id">The job's ID. The caller generates it, so that the request can be retried.</param>
/// <param name="Token">
/// The QR token that the member scanned (or the claim issued for it), without <c>Print:QR_TOKEN_PREFIX</c>. Null if the
/// member typed the PIN at the terminal instead.
/// </param>
/// <param name="Files">1 to 10 files, in print order.</param>
/// <param name="IsLookup">
/// Whether a print-api terminal has looked up the file's PIN. It then downloads the file without being sent a job.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.printing.queue")]
public sealed record QueuePrintJob(Guid Id, string? Token, ImmutableArray<QueuedFile> Files, bool IsLookup = false);
