namespace Actors.Platform.Tests.Stores;

public sealed class EncryptedBackupTests(EncryptedBackupTests.Fixture backup)
    : IClassFixture<EncryptedBackupTests.Fixture>,
        IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private Installation RestoreTarget => new(_folder.Path, Database: null);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Backup_WithAPassphrase_RequiresThatPassphrase()
    {
        foreach (var wrong in (string?[])[null, "another passphrase"])
        {
            await Assert.ThrowsAsync<InvalidDataException>(() =>
                RestoreTarget.RestoreAsync(backup.Bytes, passphrase: wrong)
            );
        }

        var contents = await RestoreTarget.RestoreAsync(backup.Bytes, passphrase: BackupSample.Passphrase);

        Assert.Equal(1, contents.UploadCount);
    }

    [Fact]
    public void Backup_WithAPassphrase_DerivesItsKeyAtTheHighestCostByDefault()
    {
        // The count in the first packet (RFC 4880, 5.3): after the header, four one-byte fields and the salt.
        const int CostOffset = 2 + 4 + 8;
        var data = new BackupSource(
            SiloModules.All.GetSchemas(),
            _folder.Path,
            connectionString: null,
            uploadFolder: null
        );
        var writer = new BackupWriter(data, BackupSample.Passphrase, new(), TimeProvider.System);

        Assert.Equal(0xff, writer.KeyDerivationCost);
        Assert.Equal(0xff, new BackupOptions().KeyDerivationCost);
        Assert.Equal(Installation.KeyDerivationCost, backup.Bytes[CostOffset]);
    }

    [Fact]
    public Task Restore_DamagedOrInvalidFile_FailsAndLeavesTheFolderEmpty() =>
        BackupSample.AssertDamagedBackupsAreRejectedAsync(backup.Bytes, RestoreTarget, BackupSample.Passphrase);

    /// <summary>
    /// Truncates the backup within its last 22 bytes, which are OpenPGP's modification detection code.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(22)]
    public async Task Restore_WithATruncatedIntegrityCheck_FailsAndLeavesTheFolderEmpty(int missingBytes)
    {
        await Assert.ThrowsAsync<InvalidDataException>(() =>
            RestoreTarget.RestoreAsync(backup.Bytes[..^missingBytes], passphrase: BackupSample.Passphrase)
        );

        RestoreTarget.AssertFolderIsEmpty();
    }

    [Fact]
    public async Task Restore_UnencryptedBackupWithAPassphrase_FailsAndLeavesTheFolderEmpty()
    {
        var plain = await BackupSample.CreateBackupAsync();

        await Assert.ThrowsAsync<InvalidDataException>(() =>
            RestoreTarget.RestoreAsync(plain, passphrase: BackupSample.Passphrase)
        );

        RestoreTarget.AssertFolderIsEmpty();
    }

    /// <summary>One encrypted backup for all tests.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        internal byte[] Bytes { get; private set; } = [];

        public async ValueTask InitializeAsync() =>
            Bytes = await BackupSample.CreateBackupAsync(BackupSample.Passphrase);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
