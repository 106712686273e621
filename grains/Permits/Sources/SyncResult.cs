namespace Actors.Permits;

/// <summary>The result of a synchronization.</summary>
/// <param name="Changed">The number of dossiers that were created, updated or deleted.</param>
/// <param name="Cursor">Where the next synchronization starts.</param>
/// <param name="Unreadable">The number of dossiers that the source failed to return. They are requested again.</param>
public sealed record SyncResult(long Changed, SourceCursor Cursor, int Unreadable = 0)
{
    /// <summary>The numbers of those unreadable dossiers that could be identified.</summary>
    public ImmutableArray<long> UnreadNumbers { get; init; } = [];

    /// <summary>Whether the source returned a record that is no dossier. It is not requested again.</summary>
    public bool HasSkipped { get; init; }

    /// <summary>Whether the source returned a dossier that was made to try out a form. It is not stored.</summary>
    public bool HasTestDossiers { get; init; }
}
