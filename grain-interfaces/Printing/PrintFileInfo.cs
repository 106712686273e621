namespace Actors.Printing;

/// <summary>A snapshot of a file to print.</summary>
/// <param name="StoredName">The content's name in the file store, or null before the upload.</param>
/// <param name="Pages">The number of pages, or 0 before the upload.</param>
/// <param name="Sheets">The number of sheets needed with the current options, or 0 before the upload.</param>
/// <param name="ExpiresAt">When the file expires and its PIN becomes free.</param>
/// <param name="Job">The latest job that prints the file, or null.</param>
/// <param name="TakenBy">The terminal that last fetched the file by PIN rather than through a job, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-info")]
public sealed record PrintFileInfo(
    Guid Id,
    string Pin,
    string Name,
    PrintOwner? Owner,
    PrintOptions Options,
    string? StoredName,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    PrintJobLocation? Job,
    string? TakenBy,
    DateTimeOffset? TakenAt
)
{
    public bool IsUploaded => StoredName is not null;
}
