namespace Actors.Printing;

/// <summary>A print file as stored in grain state. See <see cref="PrintFileInfo"/> for the properties.</summary>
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
    bool IsGuest = false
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
            IsGuest
        );
}
