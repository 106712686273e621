using System.Formats.Tar;
using System.IO.Compression;
using Actors.Privacy;
using Dapper;

namespace Actors.Platform.Tests.Stores;

public sealed class SqliteBackupTests : BackupConformance
{
    [Fact]
    public async Task Restore_DamagedOrInvalidFile_FailsAndLeavesTheFolderEmpty() =>
        await BackupSample.AssertDamagedBackupsAreRejectedAsync(
            await BackupSample.CreateBackupAsync(),
            CreateSqliteInstallation(),
            passphrase: null
        );

    [Fact]
    public async Task Restore_ArchiveWithPathTraversal_IsRejected()
    {
        var backup = await BackupSample.CreateBackupAsync();
        // Control case: a backup that was repacked with a harmless path is still accepted.
        await CreateSqliteInstallation().RestoreAsync(await RenameUploadAsync(backup, "files/b.pdf"));
        var forged = await RenameUploadAsync(backup, "files/../../../out.pdf");

        await Assert.ThrowsAsync<InvalidDataException>(() => CreateSqliteInstallation().RestoreAsync(forged));

        Assert.False(File.Exists(Path.Combine(Folder, "out.pdf")));
    }

    [Fact]
    public async Task Restore_Interrupted_BlocksStartupUntilItIsRunAgain()
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), CreateSqliteInstallation());
        // Make the restore fail partway, by creating a directory where state.db must be written.
        var obstacle = Directory.CreateDirectory(Path.Combine(target.Folder, "state.db"));
        var expected = OperatingSystem.IsWindows() ? typeof(UnauthorizedAccessException) : typeof(IOException);
        await Assert.ThrowsAsync(expected, () => target.RestoreAsync(backup));
        Assert.Contains(
            "Run it again",
            Assert
                .Throws<InvalidDataException>(() => SqliteDatabase.Open(target.Folder, SiloModules.All.GetSchemas()))
                .Message,
            StringComparison.Ordinal
        );

        obstacle.Delete();
        await target.RestoreAsync(backup);

        await using var restored = target.OpenStorageServices();
        await BackupSample.CheckUploadAsync(restored.GetRequiredService<IFileStore>());
    }

    [Fact]
    public async Task Backup_MissingUploadsOrEmptyStateFile_ReportsTheProblem()
    {
        var source = CreateSqliteInstallation();
        await using (var serving = source.OpenStorageServices())
        {
            var file = new PrintFileInfo(
                Guid.NewGuid(),
                "PIN",
                "a",
                null,
                PrintOptions.Default,
                "a.pdf",
                1,
                1,
                BackupSample.Now.AddYears(100)
            );
            await serving.GetRequiredService<PrintFileList>().UpsertAsync(file, BackupSample.Now, Cancellation);
        }

        var data = new BackupSource(
            SiloModules.All.GetSchemas(),
            source.Folder,
            connectionString: null,
            uploadFolder: null
        );
        var contents = await new BackupWriter(data, passphrase: null, new(), TimeProvider.System).WriteAsync(
            Stream.Null,
            Cancellation
        );
        Assert.Equal(1, contents.MissingUploadCount);

        await File.WriteAllBytesAsync(Path.Combine(source.Folder, "state.db"), [], Cancellation);
        Assert.Contains(
            "damaged",
            (await Assert.ThrowsAsync<IOException>(() => source.BackUpAsync())).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Backup_AfterDeletions_ContainsNoRemnants()
    {
        var (source, unpacked) = (CreateSqliteInstallation(), CreateSqliteInstallation());
        await using var serving = source.OpenStorageServices();
        await Remnants.LeaveAsync(serving);

        using var backup = new MemoryStream(await source.BackUpAsync());
        BackupArchive.Read(backup, passphrase: null, allowUnencrypted: false, unpacked.Folder, Cancellation);

        Assert.NotEmpty(Remnants.FindFiles(source.Folder));
        Assert.Empty(Remnants.FindFiles(unpacked.Folder));
        await using var copy = unpacked.ConnectToSqlite();
        Assert.Equal("wal", await copy.ExecuteScalarAsync<string>("PRAGMA main.journal_mode"));
        Assert.Equal("wal", await copy.ExecuteScalarAsync<string>("PRAGMA orleans.journal_mode"));
    }

    [Theory]
    [InlineData(ErasureFile.DefaultName)]
    [InlineData(SqliteDatabase.RestoreMarkerFileName)]
    public async Task Restore_OverADamagedDatabase_WarnsAndUsesTheListInTheFolder(string listName)
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), CreateSqliteInstallation());
        OwnerOnlyFile.Write(Path.Combine(OwnerOnlyFile.CreateFolder(target.Folder), "actors.db"), new string('x', 999));
        new ErasureFile(Path.Combine(target.Folder, listName)).Write([
            new("dossier", ErasureFingerprint.Compute("dossier", "1-1"), BackupSample.Now),
        ]);

        var erasures = (await target.RestoreAsync(backup, replace: true)).Erasures!;

        Assert.Equal(1, erasures.RepeatedCount);
        Assert.Contains("damaged", Assert.Single(erasures.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_OverADatabaseWithoutAListOfErasures_SaysSo()
    {
        var (backup, target) = (await BackupSample.CreateBackupAsync(), CreateSqliteInstallation());
        TestStorage.CopyEmptyDatabase(target.Folder);
        await using (var old = target.ConnectToSqlite())
        {
            await old.ExecuteAsync("DROP TABLE erasure");
        }

        var erasures = (await target.RestoreAsync(backup, replace: true)).Erasures!;

        Assert.Equal(0, erasures.KnownCount);
        Assert.Contains("damaged", Assert.Single(erasures.Warnings), StringComparison.Ordinal);
    }

    protected override Task<Installation> CreateInstallationAsync() => Task.FromResult(CreateSqliteInstallation());

    /// <summary>Changes the path of the sample's upload, both in the archive and in its manifest.</summary>
    private static async Task<byte[]> RenameUploadAsync(byte[] backup, string path)
    {
        const string Upload = "files/a.pdf";
        using var output = new MemoryStream();
        await using (var reader = new TarReader(new GZipStream(new MemoryStream(backup), CompressionMode.Decompress)))
        await using (var writer = new TarWriter(new GZipStream(output, CompressionLevel.Fastest)))
        {
            while (await reader.GetNextEntryAsync(copyData: true, Cancellation) is { DataStream: { } content } entry)
            {
                if (entry.Name == "backup.json")
                {
                    using var manifest = new StreamReader(content);
                    var text = await manifest.ReadToEndAsync(Cancellation);
                    content = new MemoryStream(
                        Encoding.UTF8.GetBytes(text.Replace(Upload, path, StringComparison.Ordinal))
                    );
                }

                var name = entry.Name == Upload ? path : entry.Name;
                await writer.WriteEntryAsync(
                    new PaxTarEntry(TarEntryType.RegularFile, name) { DataStream = content },
                    Cancellation
                );
            }
        }

        return output.ToArray();
    }
}
