namespace Actors.Migrations.FirstFormat;

/// <summary>A certificate's state at the door. Its members are the same in the first format and in 0.1.</summary>
/// <param name="OpenedBy">The scan that was answered "first".</param>
/// <param name="First">The earliest scan of the current stay, or null if the holder is not inside.</param>
internal sealed record Visit(
    Guid OpenedBy,
    Entry? First,
    List<Displacement> Displacements,
    bool Revoked,
    List<ClosedStay> Closed,
    List<UndoAnswer> Undone
)
{
    public static Visit Empty { get; } = new(Guid.Empty, First: null, [], Revoked: false, [], []);
}

/// <summary>A scan, with its corrected time.</summary>
internal sealed record Entry(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);

/// <summary>An earlier scan that arrived later, and the scan whose place it took.</summary>
internal sealed record Displacement(Guid Winner, Entry Displaced);

/// <summary>A stay that an exit has ended.</summary>
internal sealed record ClosedStay(Guid OpenedBy, Entry First, Guid ClosedBy, DateTimeOffset ClosedAt);

/// <summary>The outcome of an undo that changed the state.</summary>
internal sealed record UndoAnswer(Guid EventId, Outcome Outcome);
