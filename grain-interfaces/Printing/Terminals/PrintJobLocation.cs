namespace Actors.Printing;

/// <summary>Identifies a job and the terminal that holds it.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.job-place")]
public sealed record PrintJobLocation(Guid Job, string Terminal);
