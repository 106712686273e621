using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Erases the copies of a dossier that an API client has deleted.</summary>
/// <remarks>It never touches the dossier itself, because the client may have stored it again.</remarks>
internal sealed class DeletedDossierHandler(DossierCopies copies, DossierQueries dossiers) : IPersonalDataHandler
{
    public string Kind => DossierErasureKinds.Deletion;

    public LocalizableText Title { get; } = Translatable("Copies of a deleted permit or application");

    public bool HasPersonalIds => true;

    public bool IsAboutPerson => false;

    public Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalRecord>>([]);

    public Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalDataSection>?>(null);

    /// <remarks>
    /// The audit log is left unchanged, so that it shows who deleted which dossier. If the dossier was stored again,
    /// the emails and webhooks belong to it, and may not have been sent yet.
    /// </remarks>
    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var missing = await dossiers.FindMissingKeysAsync([id], cancellationToken);
        return missing.Contains(id) ? await copies.FindTracesAsync(id, cancellationToken) : RecordTraces.None;
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        await copies.RemoveAsync(id, cancellationToken);
        return true;
    }

    /// <summary>Lists nothing. If a restore brings the dossier back, its copies belong to it again.</summary>
    public IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) =>
        AsyncEnumerable.Empty<string>();
}
