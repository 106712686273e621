namespace Actors.Tallying.Events;

/// <summary>The columns of a scan log row that can contain the name of a reader, a gate or a staff member.</summary>
/// <param name="Id">The log position.</param>
/// <param name="IsForeign">Whether the certificate, and so the state in the row, belongs to another campaign.</param>
internal sealed record NamedLogRow(
    long Id,
    Guid EventId,
    Guid Reader,
    string ReaderName,
    string? Gate,
    string? Actor,
    string? First,
    string? Displaced,
    string? State,
    string? Conflicts,
    bool IsForeign
)
{
    public NamedLogRow WithoutOwnName() =>
        this with
        {
            ReaderName = AnonymousReaders.Replace(ReaderName),
            Gate = null,
            Actor = null,
        };

    /// <summary>Removes the names that the row has copied from the certificate's scans.</summary>
    public NamedLogRow WithoutNamesInState() =>
        this with
        {
            First = AnonymousReaders.ReplaceInJson(First),
            Displaced = AnonymousReaders.ReplaceInJson(Displaced),
            State = AnonymousReaders.ReplaceInJson(State),
            Conflicts = AnonymousReaders.ReplaceInJson(Conflicts),
        };
}
