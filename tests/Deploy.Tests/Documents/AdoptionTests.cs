using static Actors.Deploy.Tests.Documents.InstalledMachine;

namespace Actors.Deploy.Tests.Documents;

/// <summary>Installs the archive on a new machine for each test, and then the Debian package over it.</summary>
public sealed class AdoptionTests : IAsyncLifetime
{
    /// <summary>The last commit whose archive had units with a dynamic user, and no package.</summary>
    private const string DynamicUserCommit = "80697d3c";
    private const string DynamicUserFolder = "artifacts/deploy-dynamic-user";

    private readonly BareMachine _machine = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _machine.InitializeAsync();

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    [Fact]
    public async Task Package_OverADynamicUserWithAnEditedUnit_KeepsDataSettingsAndScripts()
    {
        await using var guide = _machine.OpenGuide("deploy/README.md");
        await InstallWithDynamicUserAsync(guide);
        await guide.RunCommandsAsync(
            """
            sed -i -e '/^ExecStart/s|$| \\\n  --urls http://localhost:6000|' -e '/^ProtectHome/d' \
                -e '/^RestartSec/a ReadWritePaths=/srv/uploads' /etc/systemd/system/actors.service
            install -d -m 777 /srv/uploads && echo STATIC_FOLDER=/srv/uploads >>/etc/actors/secrets.env
            cp /opt/actors/deploy/systemd/actors-convert.service /etc/systemd/system/
            echo Mail__From=secrets@example.org >>/etc/actors/secrets.env
            echo '{ "Public": { "Url": "https://etc.example.org" } }' >/etc/actors/appsettings.json
            echo '{ "Proxy": { "Known": "10.9.8.7" } }' >/opt/actors/appsettings.json
            printf '#!/bin/sh\napi backup "$1/night.backup"\n' | install /dev/stdin /usr/local/sbin/actors-backup
            systemctl daemon-reload && systemctl enable actors-convert && systemctl restart actors
            """,
            Cancellation
        );
        var door = new Door(guide, "localhost:6000");
        await door.CreateAsync();
        Assert.Equal("first", await door.ScanAsync());

        await guide.RunCommandsAsync("chmod 640 /opt/actors/appsettings.json", Cancellation);
        await guide.RunSectionAsync("Upgrade", Cancellation);
        await guide.RunCommandsAsync("rm -r /opt/actors && systemctl restart actors", Cancellation);

        Assert.Equal("640", await guide.RunCommandsAsync("stat -c %a /etc/actors/*.defaults.json", Cancellation));

        Assert.Equal("duplicate", await door.ScanAsync());
        var settings = await guide.RunCommandsAsync(
            """curl -H "$AUTH" localhost:6000/api/settings?given=true""",
            Cancellation
        );
        Assert.All(["secrets@example.org", "etc.example.org", "10.9.8.7"], value =>
            Assert.Contains(value, settings, StringComparison.Ordinal)
        );
        Assert.Equal(
            """
            [Service]
            ExecStart=
            ExecStart=/usr/lib/actors/Actors.Api    --urls http://localhost:6000
            ReadWritePaths=/srv/uploads
            ProtectHome=no
            """,
            await guide.RunCommandsAsync("cat /etc/systemd/system/actors.service.d/*", Cancellation)
        );
        await AssertPackagedUnitRunsAsync(guide, "actors");
        await AssertPackagedUnitRunsAsync(guide, "actors-convert");
        await guide.RunCommandsAsync(
            """
            install -d -m 700 /var/backups/actors
            env -i PATH=/usr/local/sbin:/usr/bin:/bin actors-backup /var/backups/actors
            test -s /var/backups/actors/night.backup
            test -L /usr/local/sbin/api # fails
            find /var/lib/actors /srv/uploads/.spool ! -user actors | grep . # fails
            """,
            Cancellation
        );
    }

    [Fact]
    public async Task Package_OverADynamicUserWithTheDataOnItsOwnDisk_LeavesTheDataThere()
    {
        await using var guide = _machine.OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync(
            "install -d -m 700 /var/lib/private && mount -t tmpfs -o mode=700 disk /var/lib/private",
            Cancellation
        );
        await InstallWithDynamicUserAsync(guide);
        var door = new Door(guide, "localhost:5080");
        await door.CreateAsync();
        Assert.Equal("first", await door.ScanAsync());

        await guide.RunSectionAsync("Upgrade", Cancellation);

        Assert.Equal("duplicate", await door.ScanAsync());
        await AssertPackagedUnitRunsAsync(guide, "actors");
        await guide.RunCommandsAsync("test -f /var/lib/private/actors/actors.db\nactors token list", Cancellation);
    }

    [Fact]
    public async Task Package_OverAnUpgradedArchiveOfThisVersion_KeepsTheDataAndAddsNoDropIn()
    {
        await using var guide = _machine.OpenGuide("deploy/README.md");
        await guide.RunNextBlockAsync("Other Linux systems", Cancellation);
        await guide.RunCommandsAsync(
            $"{WaitUntilReadyCommand}\nTOKEN=$(actors token create --name tests --scope admin)",
            Cancellation
        );
        var door = new Door(guide, "localhost:5080");
        await door.CreateAsync();
        await guide.RunSectionAsync("Other Linux systems", Cancellation);
        Assert.Equal("first", await door.ScanAsync());

        await guide.RunSectionAsync("Upgrade", Cancellation);

        Assert.Equal("duplicate", await door.ScanAsync());
        await AssertPackagedUnitRunsAsync(guide, "actors");
        await guide.RunCommandsAsync("test -e /etc/systemd/system/actors.service.d # fails", Cancellation);
    }

    private static async Task AssertPackagedUnitRunsAsync(Document guide, string unit)
    {
        var state = await guide.RunCommandsAsync(
            $"realpath $(systemctl show {unit} -P FragmentPath); systemctl is-enabled {unit}; "
                + $"systemctl is-active {unit}",
            Cancellation
        );
        Assert.Equal($"/usr/lib/systemd/system/{unit}.service\nenabled\nactive", state);
    }

    /// <summary>
    /// Follows the guide of that commit, with its units and its command. The programs are the current ones, because
    /// the system tests cover the upgrade of the data.
    /// </summary>
    private static async Task InstallWithDynamicUserAsync(Document guide)
    {
        await new Shell().RunAsync(
            $"mkdir -p {DynamicUserFolder} && git archive {DynamicUserCommit}:deploy | tar -xC {DynamicUserFolder}",
            Cancellation
        );
        var install = new MarkdownFile($"{DynamicUserFolder}/README.md").CommandBlocks[0].Commands;
        var useOldFiles = $"cp /mnt/{DynamicUserFolder}/systemd/* /opt/actors/deploy/systemd/\n";
        await guide.RunCommandsAsync(
            install.Insert(install.IndexOf("cp /opt", StringComparison.Ordinal), useOldFiles),
            Cancellation
        );
        await guide.RunCommandsAsync(
            "TOKEN=$(api token create --name tests --scope admin)\ntest -d /var/lib/private/actors",
            Cancellation
        );
    }
}
