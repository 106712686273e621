namespace Actors.Printing;

/// <summary>A file in a print job.</summary>
/// <param name="File">The file's ID.</param>
/// <param name="Owner">The owner's member ID, <see cref="GuestAccount.Id"/>, or null.</param>
/// <param name="Print">
/// The ID of this print. Printing the same file again uses a new ID. The sheets are charged once per ID.
/// </param>
/// <param name="ExpiresAt">When the file expires. Null for a badge.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.queued-file")]
public sealed record QueuedFile(
    Guid File,
    string Pin,
    string StoredName,
    PrintOptions Options,
    int Sheets,
    long? Owner,
    Guid Print,
    string Name,
    DateTimeOffset? ExpiresAt
);
