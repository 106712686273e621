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
    PrintJobLocation? Job,
    bool IsGuest = false
)
{
    private const int MaxTerminals = 20;

    /// <summary>The terminals at which the file was queued before its latest job, oldest first.</summary>
    [Id(0)]
    public ImmutableArray<string>? EarlierTerminals { get; init; }

    /// <summary>The options with which a terminal last fetched the file by PIN, or null if none has.</summary>
    [Id(1)]
    public PrintOptions? TakenOptions { get; init; }

    /// <summary>Returns the terminals that may have a job with this file.</summary>
    public IEnumerable<string> GetJobTerminals()
    {
        var earlier = EarlierTerminals ?? [];
        return Job is null ? earlier : earlier.Remove(Job.Terminal, StringComparer.Ordinal).Add(Job.Terminal);
    }

    public StoredPrintFile WithJob(PrintJobLocation job) =>
        this with
        {
            Job = job,
            EarlierTerminals = GetJobTerminals().TakeLast(MaxTerminals).ToImmutableArray(),
        };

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
            TakenAt,
            IsGuest
        );
}
