namespace Actors.Printing;

/// <summary>The persistent intents to queue jobs at one terminal.</summary>
[GenerateSerializer, Alias("actors.printing.submission-state")]
internal sealed class PrintSubmissionState
{
    /// <summary>The submissions that may be incomplete, oldest first. <c>default</c> until the first write.</summary>
    [Id(0)]
    public ImmutableArray<QueuePrint> Pending { get; set; }
}
