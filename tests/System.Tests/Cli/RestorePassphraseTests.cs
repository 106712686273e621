using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Cli;

public sealed class RestorePassphraseTests : IAsyncLifetime
{
    private const string Passphrase = "été & hiver, 100 % secret";

    private readonly CommandLine _program = new();

    private string DataFolder => Path.Combine(_program.Folder, "data");

    public async ValueTask InitializeAsync() =>
        await File.WriteAllBytesAsync(
            Path.Combine(_program.Folder, "a.backup"),
            await BackupSample.CreateBackupAsync(Passphrase),
            TestContext.Current.CancellationToken
        );

    public ValueTask DisposeAsync()
    {
        _program.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData($"echo '{Passphrase}' | dotnet $ACTORS restore a.backup")]
    [InlineData($"cat a.backup | Backup__Passphrase='{Passphrase}' dotnet $ACTORS restore -")]
    public async Task Restore_WithThePassphraseFromAScript_Restores(string script)
    {
        var (code, output, errors) = await _program.RunScriptAsync(script);

        Assert.True(code == 0, errors);
        Assert.Contains("Restored and compared", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("echo 'another passphrase' | dotnet $ACTORS restore a.backup", "That is not the passphrase")]
    [InlineData("dotnet $ACTORS restore a.backup </dev/null", "The backup is encrypted")]
    [InlineData("cat a.backup | dotnet $ACTORS restore -", "Backup__Passphrase")]
    [InlineData("Backup__Passphrase='another passphrase' dotnet $ACTORS restore - <a.backup", "does not match")]
    public async Task Restore_WithoutTheRightPassphrase_SaysSoAndChangesNothing(string script, string message)
    {
        var (code, _, errors) = await _program.RunScriptAsync(script);

        Assert.NotEqual(0, code);
        Assert.Contains(message, errors, StringComparison.Ordinal);
        Assert.Contains("Nothing was restored", errors, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(DataFolder));
    }

    [Fact]
    public async Task Restore_InATerminalWithAnotherConfiguredPassphrase_AsksAgainAndShowsNothingTyped()
    {
        var (code, screen, _) = await _program.RunScriptAsync(
            $$"""
            export LANG=C.UTF-8 Backup__Passphrase='the configured one'
            await() { until [ "$(grep -c "$1" screen)" -ge "$2" ]; do sleep 0.1; done; }
            touch screen
            {
                await 'Passphrase of the backup' 1; printf 'a mistyped one\r'
                await 'Passphrase of the backup' 2; printf '%sx\177\r' '{{Passphrase}}'
                await 'Script done' 1
            } | script --quiet --return --flush --command 'dotnet $ACTORS restore a.backup' screen
            """
        );

        Assert.True(code == 0, screen);
        Assert.Contains("Try again", screen, StringComparison.Ordinal);
        Assert.Contains("Restored and compared", screen, StringComparison.Ordinal);
        Assert.DoesNotMatch("mistyped|hiver", screen);
    }
}
