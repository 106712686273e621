namespace Actors.Printing;

/// <summary>The persistent state of a <see cref="PrintSubmissionGrain"/>.</summary>
[GenerateSerializer, Alias("actors.printing.submission-state")]
internal sealed class PrintSubmissionState
{
    /// <summary>
    /// The submissions that may be incomplete, oldest first. The array is uninitialized until the state is first saved.
    /// </summary>
    [Id(0)]
    public ImmutableArray<QueuePrintJob> Pending { get; set; }
}
