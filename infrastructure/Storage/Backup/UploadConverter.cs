namespace Actors.Storage;

/// <summary>
/// Converts the uploads of an unpacked backup between files and database rows, to match how this installation stores
/// them.
/// </summary>
internal sealed class UploadConverter(BackupSource source, BackupWorkFolder work, TimeProvider time)
{
    public async Task ConvertAsync(Tables tables, CancellationToken cancellationToken)
    {
        if (source.Uploads is not { } storage)
        {
            return;
        }

        var tableStore = new TableFileStore(tables, storage, work.FullPath, time);
        var uploads = await ListUploadsToConvertAsync(tables, storage.ContentTable, cancellationToken);
        foreach (var (name, savedAt) in uploads.Where(upload => FolderFileStore.IsSafeName(upload.Name)))
        {
            var path = Path.Combine(OwnerOnlyFile.CreateFolder(work.UploadFolder), name);
            await using (var file = OwnerOnlyFile.Open(path, FileShare.None))
            {
                await using var content = source.UploadFolder is null
                    ? null
                    : await tableStore.OpenAsync(name, cancellationToken);
                if (content is null)
                {
                    await tableStore.SaveAsync(name, file, savedAt, cancellationToken);
                }
                else
                {
                    await content.CopyToAsync(file, cancellationToken);
                }
            }

            await using var stored = (await tableStore.OpenAsync(name, cancellationToken))!;
            var storedHash = Convert.ToHexStringLower(await SHA256.HashDataAsync(stored, cancellationToken));
            if (storedHash != BackupArchive.ComputeFileHash(path))
            {
                throw new InvalidDataException(
                    $"The copy of the upload {name} differs from the original. Nothing was restored."
                );
            }

            if (source.UploadFolder is null)
            {
                File.Delete(path);
            }
            else
            {
                File.SetLastWriteTimeUtc(path, savedAt.UtcDateTime);
            }
        }

        if (source.UploadFolder is not null)
        {
            await tables.WriteAsync(
                $"DELETE FROM {storage.ContentTable}; DELETE FROM {storage.ChunkTable}",
                parameters: null,
                cancellationToken
            );
        }
    }

    private async Task<ImmutableArray<(string Name, DateTimeOffset SavedAt)>> ListUploadsToConvertAsync(
        Tables tables,
        string contentTable,
        CancellationToken cancellationToken
    )
    {
        if (source.UploadFolder is null)
        {
            return [.. FolderFiles.ListNames(work.UploadFolder).Select(name => (name, GetLastWriteTime(name)))];
        }

        return await tables.ListAsync(
            $"SELECT name, saved_at FROM {contentTable}",
            parameters: null,
            (UploadRow row) => (row.Name, row.SavedAt),
            cancellationToken
        );

        DateTimeOffset GetLastWriteTime(string name) =>
            new(File.GetLastWriteTimeUtc(Path.Combine(work.UploadFolder, name)));
    }

    private sealed record UploadRow(string Name, DateTimeOffset SavedAt);
}
