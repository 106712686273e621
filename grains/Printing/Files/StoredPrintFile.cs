namespace Actors.Printing;

/// <summary>A print file as stored in grain state. See <see cref="PrintFileInfo"/> for the properties.</summary>
/// <param name="Terminal">The terminal that last fetched the file by PIN, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-file")]
internal sealed record StoredPrintFile(
    Guid Id,
    string Name,
    string Source,
    PrintOwner? Owner,
    PrintOptions Options,
    DateTimeOffset ExpiresAt,
    string? StoredName,
    int Pages,
    long Bytes,
    string? Terminal,
    DateTimeOffset? TakenAt,
    PrintJobLocation? Job
)
{
    public PrintFileInfo ToFileInfo(string pin) =>
        new(
            Id,
            pin,
            Name,
            Owner,
            Options,
            StoredName,
            Pages,
            StoredName is null ? 0 : (int)PageRanges.CountSheets(Pages, Options),
            ExpiresAt,
            Job,
            Terminal,
            TakenAt
        );
}
