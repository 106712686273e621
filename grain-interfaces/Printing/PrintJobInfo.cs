namespace Actors.Printing;

/// <summary>A snapshot of a print job.</summary>
/// <param name="FileIds">The IDs of the job's files. Null if the job ended before this property was added.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.job-info")]
public sealed record PrintJobInfo(
    Guid Id,
    int Files,
    int Sheets,
    PrintProgress Progress,
    DateTimeOffset QueuedAt,
    ImmutableArray<Guid>? FileIds = null
);
