namespace Actors;

/// <summary>One change in the history of a record.</summary>
/// <param name="Id">Makes a repeated write of the entry change nothing.</param>
/// <param name="Kind">A code of the module's <see cref="HistoryVocabulary"/>. It is stored and published.</param>
[GenerateSerializer, Immutable, Alias("actors.history-entry")]
public sealed record HistoryEntry(Guid Id, DateTimeOffset At, string Kind, Actor Actor)
{
    public const int MaxReasonLength = 500;

    [Id(0)]
    public HistoryDetails? Details { get; init; }

    /// <summary>The number of the part of the record that has changed, such as a meeting's link, or null.</summary>
    [Id(1)]
    public int? Part { get; init; }

    /// <summary>The note that staff gave, or null.</summary>
    [Id(2)]
    public string? Reason { get; init; }

    /// <summary>Returns a new entry of the current actor.</summary>
    public static HistoryEntry Create(string kind, DateTimeOffset at) =>
        new(Guid.NewGuid(), at, kind, ActorContext.Current);
}
