namespace Actors.Printing;

/// <summary>A file in a print job.</summary>
/// <param name="Owner">The owner's member ID, or null.</param>
/// <param name="Print">
/// A unique ID for this print of the file. It ensures that the sheets are charged only once.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.printing.queued-file")]
public sealed record QueuedFile(
    Guid File,
    string Pin,
    string StoredName,
    PrintOptions Options,
    int Sheets,
    long? Owner,
    Guid Print,
    string Name
);
