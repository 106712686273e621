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

    /// <summary>Returns the ID of the record that an erasure of a search result removes.</summary>
    /// <remarks>
    /// A record about two people, such as a worker and the employer who applied, has a search result for each of them.
    /// Each result exports only that person's data.
    /// </remarks>
    string GetRecordId(string foundId) => foundId;

    /// <summary>Returns what a record stores about its person, without credentials or other people's data.</summary>
    /// <returns>Null if the ID is malformed or unknown, or if the record was erased.</returns>
    Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken);

    /// <summary>Returns what identifies the record's copies. It is called before the record is erased.</summary>
    Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken);

    /// <summary>
    /// Does a few seconds of the erasure. It must be idempotent, and must succeed for an ID that does not exist, because
    /// it is repeated after a crash and after a restore.
    /// </summary>
    /// <returns>True if the record is erased, or false if it must be called again.</returns>
    /// <exception cref="ErasureRefusedException">The record must stay.</exception>
    Task<bool> EraseAsync(string id, CancellationToken cancellationToken);

    /// <summary>
    /// Takes a record whose erasure keeps failing out of the module's lists and queues. It calls no grain, because that
    /// may be what fails, and it leaves what the erasure needs to continue.
    /// </summary>
    Task WithholdAsync(string id, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Lists what <see cref="WithheldRecords"/> must cover for a record. It calls no grain.</summary>
    Task<IReadOnlyList<WithheldPart>> ListPartsAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<WithheldPart>>([]);

    /// <summary>Lists all IDs, so that an erasure can be found by its hash after a restore.</summary>
    IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) => AsyncEnumerable.Empty<string>();
}
