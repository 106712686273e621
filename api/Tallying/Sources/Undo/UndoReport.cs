namespace Actors.Api.Tallying.Sources;

/// <summary>What an undo has done, or would do. It leaves out what an earlier attempt has done.</summary>
/// <param name="Removed">The number of added tickets that are deleted.</param>
/// <param name="Restored">The number of changed or blocked tickets that get their old values back.</param>
/// <param name="Reissued">The number of revoked or transferred tickets whose former holders get a new code.</param>
/// <param name="Kept">The tickets that stay as they are. The API lists the first 1,000.</param>
/// <param name="RemovedTypes">The names of the added ticket types that are deleted.</param>
/// <param name="KeptTypes">The names of those that stay, because they are in use or were edited.</param>
/// <param name="RestoresBarcodeSetting">
/// Whether the setting for guessable barcodes is put back, which needs <c>tally.admin</c>. Null if it is as before.
/// </param>
public sealed record UndoReport(
    int Removed,
    int Restored,
    int Reissued,
    ListPage<KeptTicket> Kept,
    IReadOnlyList<string> RemovedTypes,
    IReadOnlyList<string> KeptTypes,
    bool? RestoresBarcodeSetting
)
{
    /// <summary>In a preview, the sessions whose places the returning tickets would exceed. Otherwise empty.</summary>
    public IReadOnlyList<OverbookedSession> Overbooked { get; init; } = [];

    /// <summary>All limits that the returning tickets would exceed, which the console shows.</summary>
    internal IReadOnlyList<PlaceShortage> Shortages { get; init; } = [];
}

/// <summary>A session that would have too many tickets.</summary>
/// <param name="Session">Its local times, such as <c>2027-01-13 14:30–15:00</c>.</param>
/// <param name="Excess">The number of places that it lacks, including those that are held or offered.</param>
public sealed record OverbookedSession(Guid SessionId, string Session, int Excess);
