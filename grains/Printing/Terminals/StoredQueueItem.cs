namespace Actors.Printing;

/// <summary>A persisted job or command in a terminal's queue.</summary>
/// <param name="TakenAt">When the terminal acknowledged the job, or null if it has not.</param>
/// <param name="Fetched">
/// The files that the terminal has downloaded, identified by <see cref="QueuedFile.Print"/>.
/// </param>
/// <param name="IsPlain">Whether the job was sent in the legacy format, which the terminal cannot acknowledge.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.stored-item")]
internal sealed record StoredQueueItem(
    TerminalQueueItem Item,
    DateTimeOffset QueuedAt,
    DateTimeOffset? TakenAt,
    ImmutableArray<Guid> Fetched,
    PrintProgress Progress,
    bool IsPlain = false
)
{
    /// <summary>Whether the terminal has acknowledged the job.</summary>
    public bool IsTaken => TakenAt is not null;

    /// <summary>The job or command, without the files that the terminal has already downloaded.</summary>
    public TerminalQueueItem WithoutFetchedFiles =>
        Fetched.IsEmpty ? Item : Item with { Files = Item.Files.RemoveAll(file => Fetched.Contains(file.Print)) };

    public PrintJobInfo ToJobInfo() =>
        new(
            Item.Id,
            Item.Files.Length,
            Item.Files.Sum(file => file.Sheets),
            Progress,
            QueuedAt,
            Item.Files.Select(file => file.File).ToImmutableArray()
        );
}
