namespace Actors.SystemTests.Storage;

/// <summary>
/// Runs <c>deploy/systemd/copy-backup</c> with the real rclone, on a data folder that a compromised service prepared.
/// </summary>
public sealed class CopyBackupScriptTests : IDisposable
{
    private const string Name = "actors-20270101-020000-9f3a1c-nightly.backup";

    /// <summary>A stand-in for the program notes what would be shown on the status page.</summary>
    private const string SetUp = """
        mkdir -p deploy/systemd credentials data/backups remote copies
        cp "$script" deploy/systemd
        printf '#!/bin/sh\necho "$@" >>reported\n' >Actors.Api
        printf '#!/bin/sh\ncat "$RCLONE_CONFIG" >>reported\n' >steal
        chmod +x Actors.Api steal
        printf '[offsite]\ntype = crypt\nremote = %s/remote\npassword = %s\n' "$PWD" "$(rclone obscure hush)" >$config
        echo backup >data/backups/$name
        echo erasures >data/backups/erasures.json
        echo "$PWD/data/backups/$name" >data/last-backup
        """;

    private const string ReadRemote = "rclone --config $config copy offsite: copies; grep -r '' copies | sort || true";

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("true")]
    [InlineData("mv data/backups 'a disk: 2'; ln -s '../a disk: 2' data/backups")]
    [InlineData("""mv data/backups 'a disk: 2'; echo "$PWD/a disk: 2/$name" >data/last-backup""")]
    public async Task Copy_FromAnyFolder_UploadsTheBackupAndReportsItOnce(string change)
    {
        var shell = await PrepareAsync(change);

        await shell.RunAsync("deploy/systemd/copy-backup; deploy/systemd/copy-backup", Cancellation);

        Assert.Equal(
            $"copies/{Name}:backup\ncopies/erasures.json:erasures",
            await shell.RunAsync(ReadRemote, Cancellation)
        );
        Assert.Matches(@"^record-backup --made-at \S+Z$", await shell.RunAsync("cat reported", Cancellation));
    }

    [Theory]
    [InlineData("""echo ":webdav,url='http://127.0.0.1:9',bearer_token_command=$PWD/steal:/$name" >data/last-backup""")]
    [InlineData("""echo ":local:$PWD/data/backups/$name" >data/last-backup""")]
    [InlineData("""mv data/backups/$name{,'*'}; echo "$PWD/data/backups/$name*" >data/last-backup""")]
    [InlineData("ln -sf $config data/backups/$name")]
    [InlineData("ln -sf $config data/backups/erasures.json")]
    [InlineData("rm data/backups/erasures.json; ln -s $CREDENTIALS_DIRECTORY data/backups/erasures.json")]
    [InlineData("ln -sf $config data/last-backup")]
    public async Task Copy_OfWhatTheServicePlanted_FailsAndDisclosesNothing(string attack)
    {
        var shell = await PrepareAsync(attack);

        var (code, _) = await shell.TryRunAsync("RCLONE_RETRIES=1 deploy/systemd/copy-backup", Cancellation);

        Assert.Matches(
            "^record-backup --failed .*Nothing was copied.$",
            await shell.RunAsync("cat reported", Cancellation)
        );
        Assert.Empty(await shell.RunAsync(ReadRemote, Cancellation));
        Assert.Equal(1, code);
    }

    [Fact]
    public async Task Copy_WithALinkInPlaceOfItsNote_DoesNotWriteThroughIt()
    {
        var shell = await PrepareAsync("echo kept >other; ln -s ../other data/last-copy");

        await shell.RunAsync("deploy/systemd/copy-backup", Cancellation);

        Assert.Equal("kept", await shell.RunAsync("cat other", Cancellation));
    }

    private async Task<Shell> PrepareAsync(string change)
    {
        Prerequisites.Require(Prerequisite.Rclone);
        var credentials = Path.Combine(_folder.Path, "credentials");
        var shell = new Shell(_folder.Path)
        {
            Variables =
            {
                ["Data__Path"] = Path.Combine(_folder.Path, "data"),
                ["CREDENTIALS_DIRECTORY"] = credentials,
                ["config"] = Path.Combine(credentials, "rclone.conf"),
                ["script"] = Repository.PathOf("deploy/systemd/copy-backup"),
                ["name"] = Name,
            },
        };
        await shell.RunAsync($"{SetUp}\n{change}", Cancellation);
        return shell;
    }
}
