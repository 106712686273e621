namespace Actors.Printing;

/// <summary>A persisted job or command in a terminal's queue.</summary>
/// <param name="TakenAt">When the terminal acknowledged the item, or null if it has not.</param>
/// <param name="Fetched">The print IDs of the files that have been downloaded.</param>
/// <param name="IsPlain">Whether the item was sent in the legacy format, which cannot be acknowledged.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredItem(
    TerminalItem Item,
    DateTimeOffset QueuedAt,
    DateTimeOffset? TakenAt,
    ImmutableArray<Guid> Fetched,
    PrintProgress Progress,
    bool IsPlain = false
)
{
    public bool IsTaken => TakenAt is not null;

    /// <summary>The item without the files that have already been downloaded.</summary>
    public TerminalItem Rest =>
        Fetched.IsEmpty ? Item : Item with { Files = Item.Files.RemoveAll(file => Fetched.Contains(file.Print)) };

    public PrintJobInfo Describe() =>
        new(
            Item.Id,
            Item.Files.Length,
            Item.Files.Sum(file => file.Sheets),
            Progress,
            QueuedAt,
            Item.Files.Select(file => file.File).ToImmutableArray()
        );
}
