using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

/// <summary>Tests that gpg and tar can open a backup, and that backups forged with gpg are rejected.</summary>
public sealed class GpgBackupTests : IDisposable
{
    private const string GpgCommand = "gpg --homedir . --no-autostart -q --batch -o -";

    private readonly TemporaryFolder _folder;

    public GpgBackupTests()
    {
        Prerequisites.Require(Prerequisite.Gpg);
        _folder = new();
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Backup_WithAPassphrase_OpensWithGpgAndTar()
    {
        await File.WriteAllBytesAsync(
            Path.Combine(_folder.Path, "backup"),
            await BackupSample.CreateBackupAsync(BackupSample.Passphrase),
            Cancellation
        );

        var listed = await new Shell(_folder.Path).RunAsync(
            $"{GpgCommand} --passphrase '{BackupSample.Passphrase}' -d backup 2>/dev/null | tar -tz",
            Cancellation
        );

        Assert.Equal("backup.json\nactors.db\nfiles/a.pdf\nstate.db", listed);
    }

    [Theory]
    [InlineData("$gpg --store -z 0 plain")]
    [InlineData("$gpg --store -z 6 plain")]
    [InlineData(
        $"$gpg --rfc2440 --s2k-mode 1 --cipher-algo AES -z 0 --passphrase '{BackupSample.Passphrase}' -c plain"
    )]
    // The next backup only looks encrypted. Its OpenPGP session key packet names cipher 0 (no encryption), and the data
    // packet that follows holds plain text.
    [InlineData(@"printf '\x8c\x04\x04\x00\x00\x08\xd2\xff\x00\x20\x00\x00\x01'; $gpg --store -z 0 plain")]
    public async Task Restore_WithAPassphraseAndAnUnauthenticatedBackup_FailsAndWritesNothing(string command)
    {
        await File.WriteAllBytesAsync(
            Path.Combine(_folder.Path, "plain"),
            await BackupSample.CreateBackupAsync(),
            Cancellation
        );
        await new Shell(_folder.Path).RunAsync($"gpg='{GpgCommand}'; ({command}) >forged 2>/dev/null", Cancellation);
        var forged = await File.ReadAllBytesAsync(Path.Combine(_folder.Path, "forged"), Cancellation);
        Assert.True(forged.Length > BackupSample.UploadSizeInBytes);
        var target = new Installation(Path.Combine(_folder.Path, "target"), Database: null);

        await Assert.ThrowsAsync<InvalidDataException>(() =>
            target.RestoreAsync(forged, passphrase: BackupSample.Passphrase)
        );

        target.AssertFolderIsEmpty();
    }
}
