using System.Diagnostics;

namespace Actors.Deploy.Tests.Documents;

/// <summary>Loses a whole machine. Only a WebDAV server's folder and the operator's settings file remain.</summary>
public sealed class RecoveryGuideTests : IDisposable
{
    private const string Guide = "docs/operate/recovery.md";
    private const string Url = "localhost:5080";

    /// <summary>Deletes the backups, so that the start makes a nightly one.</summary>
    private const string BackUpCommand = """
        systemctl stop actors && rm -rf /var/lib/actors/{backups,last-backup} && systemctl start actors
        timeout 120 sh -c 'until [ -e /var/lib/actors/last-backup ]; do sleep 1; done'
        """;

    private readonly DirectoryInfo _remote = Directory.CreateTempSubdirectory("actors-remote-");
    private Process? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        StopServer();
        _remote.Delete(recursive: true);
    }

    [Fact]
    public async Task RecoveryGuide_AfterTheMachineIsLost_BringsACheckInBack()
    {
        Prerequisites.Require(Prerequisite.Rclone);
        var (door, settings) = await RunFirstMachineAsync();
        await using var machine = new BareMachine();
        await machine.InitializeAsync();
        await using var guide = await OpenGuideAsync(machine);
        await guide.RunCommandsAsync($"base64 -d <<<{settings} >actors-settings.tgz", Cancellation);

        // The wrong order: the new installation is left running, and its copy is started before the restore.
        await guide.RunCommandsAsync(
            $"""
            apt-get install -y ./actors_*_amd64.deb && tar -xzf actors-settings.tgz -C /etc
            {BackUpCommand}
            systemctl start actors-copy # fails
            grep 'another installation' /var/lib/actors/last-copy
            """,
            Cancellation
        );
        var output = await guide.RunSectionAsync("Recover on a new machine", Cancellation);

        Assert.Contains("Restored and compared", output, StringComparison.Ordinal);
        Assert.Equal("duplicate", await door.MoveTo(guide).ScanAsync());
        await guide.RunCommandsAsync($"{BackUpCommand}\nsystemctl start actors-copy", Cancellation);
        Assert.Equal(3, _remote.GetFiles("*", SearchOption.AllDirectories).Length);
    }

    private async Task<(Door Door, string Settings)> RunFirstMachineAsync()
    {
        await using var machine = new InstalledMachine();
        await machine.InitializeAsync();
        await using var guide = await OpenGuideAsync(machine);
        var door = new Door(guide, Url);
        await door.CreateAsync();
        Assert.Equal("first", await door.ScanAsync());
        await guide.RunCommandsAsync(BackUpCommand, Cancellation);

        await guide.RunSectionAsync("Copy every backup", Cancellation);

        Assert.DoesNotContain("same disk", await ReadStatusAsync(), StringComparison.Ordinal);
        Assert.DoesNotContain(_remote.GetFiles("*", SearchOption.AllDirectories), file => file.Extension == ".json");
        var settings = await guide.RunCommandsAsync("base64 -w 0 actors-settings.tgz; echo", Cancellation);

        await guide.RunCommandsAsync(
            """
            rclone config update storage pass=wrong >/dev/null
            systemctl start actors-copy # fails
            """,
            Cancellation
        );
        Assert.Matches("backup to another machine failed.*401", await ReadStatusAsync());
        await guide.RunCommandsAsync("tar -xzf actors-settings.tgz -C /etc\nsystemctl start actors-copy", Cancellation);
        Assert.DoesNotContain("machine failed", await ReadStatusAsync(), StringComparison.Ordinal);
        return (door, settings);

        Task<string> ReadStatusAsync() =>
            guide.RunCommandsAsync(
                $"""curl --retry 60 --retry-delay 1 --retry-all-errors -H "$AUTH" {Url}/api/status""",
                Cancellation
            );
    }

    private async Task<Document> OpenGuideAsync(InstalledMachine machine)
    {
        StopServer();
        _server = machine.StartInItsNetwork([
            "rclone",
            "serve",
            "webdav",
            _remote.FullName,
            "--addr=127.0.0.1:8080",
            "--user=town",
            "--pass=hall",
            "-q",
        ]);
        var guide = machine.OpenGuide(Guide);
        guide.Variables["WEBDAV_URL"] = "http://127.0.0.1:8080";
        guide.Variables["WEBDAV_USER"] = "town";
        guide.Variables["WEBDAV_PASSWORD"] = "hall";
        await guide.RunCommandsAsync(
            """
            install -d -m 700 /root/work && cd /root/work && ln -s /release/*.deb .
            curl --retry 30 --retry-delay 1 --retry-all-errors -u town:hall -o /dev/null $WEBDAV_URL
            """,
            Cancellation
        );
        return guide;
    }

    private void StopServer()
    {
        _server?.Kill();
        _server?.Dispose();
        _server = null;
    }
}
