namespace Actors.Privacy;

/// <summary>Finds, exports and erases one kind of personal record, such as an attendee or a dossier.</summary>
/// <remarks>
/// Handlers are registered with the stores, in every process. The API finds and exports, and a silo erases.
/// </remarks>
public interface IPersonalDataHandler
{
    /// <summary>The most records of one kind that a search returns.</summary>
    const int MaxResults = 100;

    /// <summary>The kind's name in the API and in the list of erasures, such as <c>attendee</c>. Never changes.</summary>
    string Kind { get; }

    /// <summary>What staff call a record of this kind.</summary>
    LocalizableText Title { get; }

    /// <summary>
    /// Whether the IDs can identify a person, as a portal's user ID can. A completed erasure then keeps only a hash of
    /// the ID, and <see cref="ListIdsAsync"/> must be implemented.
    /// </summary>
    bool HasPersonalIds => false;

    /// <summary>
    /// Whether a record is about one person. If not, as for a whole event, data-subject requests cannot reach it.
    /// </summary>
    bool IsAboutPerson => true;

    /// <summary>Returns the matching records, up to one more than <see cref="MaxResults"/>.</summary>
    Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken);

    /// <summary>Returns everything that is stored about a record, without credentials.</summary>
    /// <returns>Null if the ID is malformed or unknown, or if the record was erased.</returns>
    Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken);

    /// <summary>Returns what identifies the record's copies. It is called before the record is erased.</summary>
    Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken);

    /// <summary>
    /// Does a few seconds of the erasure. It must be idempotent, and must succeed for an ID that does not exist, because
    /// it is repeated after a crash and after a restore.
    /// </summary>
    /// <returns>True if the record is erased, or false if it must be called again.</returns>
    Task<bool> EraseAsync(string id, CancellationToken cancellationToken);

    /// <summary>Lists all IDs, so that an erasure can be found by its hash after a restore.</summary>
    IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) => AsyncEnumerable.Empty<string>();
}
