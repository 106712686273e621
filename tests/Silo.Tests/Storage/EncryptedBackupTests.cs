namespace Actors.Silo.Tests.Storage;

public sealed class EncryptedBackupTests(EncryptedBackupTests.Fixture backup)
    : IClassFixture<EncryptedBackupTests.Fixture>,
        IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private Installation Target => new(_folder.Path, Database: null);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Backup_WithAPassphrase_RequiresThatPassphrase()
    {
        foreach (var wrong in (string?[])[null, "another passphrase"])
        {
            await Assert.ThrowsAsync<InvalidDataException>(() => Target.RestoreAsync(backup.Bytes, passphrase: wrong));
        }

        var contents = await Target.RestoreAsync(backup.Bytes, passphrase: BackupSample.Passphrase);

        Assert.Equal(1, contents.Uploads);
    }

    [Fact]
    public Task Restore_DamagedOrInvalidFile_LeavesNothing() =>
        BackupSample.AssertDamageIsRefusedAsync(backup.Bytes, Target, BackupSample.Passphrase);

    /// <summary>
    /// Truncates the backup within its last 22 bytes, which are OpenPGP's modification detection code.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(22)]
    public async Task Restore_WithATruncatedIntegrityCheck_LeavesNothing(int missingBytes)
    {
        await Assert.ThrowsAsync<InvalidDataException>(() =>
            Target.RestoreAsync(backup.Bytes[..^missingBytes], passphrase: BackupSample.Passphrase)
        );

        Target.AssertFolderIsEmpty();
    }

    [Fact]
    public async Task Restore_OfAnUnencryptedBackup_LeavesNothing()
    {
        var plain = await BackupSample.CreateAsync();

        await Assert.ThrowsAsync<InvalidDataException>(() =>
            Target.RestoreAsync(plain, passphrase: BackupSample.Passphrase)
        );

        Target.AssertFolderIsEmpty();
    }

    /// <summary>One encrypted backup for all tests, because deriving its key is slow by design.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        internal byte[] Bytes { get; private set; } = [];

        public async ValueTask InitializeAsync() => Bytes = await BackupSample.CreateAsync(BackupSample.Passphrase);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
