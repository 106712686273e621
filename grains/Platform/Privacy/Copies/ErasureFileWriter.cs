namespace Actors.Privacy;

/// <summary>
/// Keeps a list of the erasures beside the embedded database, so that a restore knows them if the database is lost.
/// </summary>
/// <param name="file">The list, or null on PostgreSQL, which has the <see cref="ErasureListJob"/> instead.</param>
/// <param name="backups">Gets a copy of the list. Null in a process that makes no backups.</param>
internal sealed class ErasureFileWriter(
    Tables tables,
    IEnumerable<IPersonalDataHandler> handlers,
    ErasureFile? file = null,
    BackupFolder? backups = null
)
{
    private ErasureExporter.ListVersion? _written = new(Count: 0, Latest: null);

    /// <summary>Adds all requests that are stored so far to the file, atomically and durably.</summary>
    public async Task UpdateAsync(CancellationToken cancellationToken)
    {
        if (file is null)
        {
            return;
        }

        var exporter = new ErasureExporter(tables, handlers);
        var version = await exporter.ReadVersionAsync(cancellationToken);
        if (version == _written)
        {
            return;
        }

        // Keep the file's entries, because the database may have been replaced by an older or an empty one.
        var current = await exporter.ListAsync(cancellationToken);
        file.Write(KnownErasure.Merge(current.Concat(file.ReadOrDiscard())));
        _written = version;
        UpdateListBesideBackups();
    }

    private void UpdateListBesideBackups()
    {
        try
        {
            backups?.UpdateErasures();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // A disconnected disk must not hold up an erasure. The next backup updates the list, or reports the fault.
        }
    }
}
