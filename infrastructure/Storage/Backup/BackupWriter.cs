using Dapper;

namespace Actors.Storage;

/// <summary>
/// Writes backups while the system is running. A backup is always a SQLite data folder, even if it is made from
/// PostgreSQL.
/// </summary>
/// <param name="passphrase">The passphrase that encrypts the backups, or null.</param>
public sealed class BackupWriter(BackupSource source, string? passphrase, SecretsOptions secrets, TimeProvider time)
{
    private readonly BackupWorkFolder _work = new(source);

    /// <inheritdoc cref="BackupOptions.KeyDerivationCost"/>
    internal int KeyDerivationCost { get; init; } = BackupOptions.MaxKeyDerivationCost;

    /// <summary>Writes a consistent snapshot of all data without blocking writers.</summary>
    /// <exception cref="InvalidDataException">
    /// The database is missing, is corrupt or has a different schema version, or <c>Secrets:Key</c> is wrong.
    /// </exception>
    public Task<BackupSummary> WriteAsync(Stream output, CancellationToken cancellationToken) =>
        WriteAsync(output, allowOlderSchema: false, cancellationToken);

    /// <summary>Writes a backup to an empty file that is open for reading too, and reads it back.</summary>
    /// <exception cref="InvalidDataException">See <see cref="WriteAsync(Stream, CancellationToken)"/>.</exception>
    public async Task<BackupSummary> WriteVerifiedAsync(
        FileStream file,
        bool allowOlderSchema,
        CancellationToken cancellationToken
    )
    {
        var contents = await WriteAsync(file, allowOlderSchema, cancellationToken);
        file.Flush(flushToDisk: true);
        file.Position = 0;
        BackupArchive.Verify(file, passphrase, cancellationToken);
        return contents;
    }

    /// <summary>Writes a backup to a temporary file, reads it back, and only then gives it its name.</summary>
    /// <param name="allowOlderSchema">Whether to accept a database that is about to be upgraded.</param>
    /// <exception cref="InvalidDataException">See <see cref="WriteAsync(Stream, CancellationToken)"/>.</exception>
    public async Task<BackupSummary> WriteFileAsync(
        string file,
        bool allowOlderSchema,
        CancellationToken cancellationToken
    )
    {
        var tempPath = $"{file}.{Environment.ProcessId}.part";
        try
        {
            BackupSummary contents;
            await using (var stream = OwnerOnlyFile.Open(tempPath, FileShare.None))
            {
                contents = await WriteVerifiedAsync(stream, allowOlderSchema, cancellationToken);
            }

            File.Move(tempPath, file);
            FileFlush.FlushFolder(Path.GetDirectoryName(Path.GetFullPath(file))!);
            return contents;
        }
        finally
        {
            File.Delete(tempPath);
        }
    }

    /// <summary>Reads a whole backup, and compares its contents with their checksums.</summary>
    /// <exception cref="InvalidDataException">The backup is damaged, or has another passphrase.</exception>
    public void Verify(Stream backup, CancellationToken cancellationToken) =>
        BackupArchive.Verify(backup, passphrase, cancellationToken);

    /// <summary>Writes an encrypted copy of a backup, with a list of erasures that a restore then applies.</summary>
    /// <exception cref="InvalidDataException">The backup is damaged, or has another passphrase.</exception>
    public void WriteEncryptedCopy(
        Stream backup,
        IReadOnlyList<KnownErasure> erasures,
        Stream output,
        string outputPassphrase,
        CancellationToken cancellationToken
    ) =>
        BackupArchive.CopyWithErasures(
            backup,
            passphrase,
            Encoding.UTF8.GetBytes(ErasureFile.Serialize(erasures)),
            output,
            outputPassphrase,
            KeyDerivationCost,
            cancellationToken
        );

    /// <summary>A backup must not upgrade the database, because running processes may be using it.</summary>
    internal static InvalidDataException CreateOtherVersionException() =>
        new(
            "The database was written by another version of this program, and was not modified. "
                + "Make the backup with that version."
        );

    private Task<BackupSummary> WriteAsync(Stream output, bool allowOlderSchema, CancellationToken cancellationToken) =>
        _work.RunAsync(async () =>
        {
            var createdAt = time.GetUtcNow();
            var wasInUse = source.IsInUse();
            var host = allowOlderSchema ? new UpgradeHost(SecretCipher.None, source.UploadFolder, time) : null;
            var format = source.ConnectionString is { } postgres
                ? PostgresSnapshot.Write(postgres, _work.FullPath, source.Modules, host, cancellationToken)
                : SqliteSnapshot.Write(source.DataPath, _work.FullPath, allowOlderSchema);

            // Copy the uploads after the database. An upload is stored before the row that refers to it, so every
            // copied row will have its file.
            FolderFiles.Copy(source.UploadFolder, _work.UploadFolder);
            FolderFiles.Copy(Path.Combine(source.DataPath, BackupWorkFolder.HttpsFolderName), _work.HttpsFolder);
            BackupSummary contents;
            using (var copy = _work.OpenDatabase())
            {
                BackupCleaner.DeleteTransientRows(copy, source.Uploads);
                if (await copy.ExecuteScalarAsync<string>("PRAGMA quick_check(1)") is not "ok")
                {
                    throw new InvalidDataException(
                        "The database file is damaged, so no backup was made. Restore the most recent backup."
                    );
                }

                contents = format.IsCurrent ? _work.CountContents(copy, createdAt) : new(createdAt, 0, 0, 0);
            }

            contents = contents with { OmitsLocalAuthority = !_work.GetSecrets(secrets).TryProtect() };
            BackupCleaner.RemoveRemnants(_work.FullPath);
            BackupArchive.Write(
                _work.FullPath,
                createdAt,
                format.Release,
                wasInUse,
                output,
                passphrase,
                KeyDerivationCost,
                cancellationToken
            );
            return contents;
        });
}
