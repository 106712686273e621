namespace Actors.Deploy.Tests.Documents;

/// <summary>Follows the Debian package from installation to removal, with a door that scans over HTTPS.</summary>
public sealed class PackageTests(HttpsMachine machine) : IClassFixture<HttpsMachine>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Package_FromInstallationToRemoval_KeepsACheckIn()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");
        await OpenTheAdministratorsLinkAsync(guide);
        var door = new Door(guide, HttpsMachine.Url);
        await door.CreateAsync();
        Assert.Equal("first", await door.ScanAsync());

        await UpgradeAsync(guide);
        Assert.Equal("duplicate", await door.ScanAsync());

        await DamageAndRestoreAsync(guide);
        Assert.Equal("duplicate", await door.ScanAsync());

        await PurgeAndInstallAgainAsync(guide);
        Assert.Equal("duplicate", await door.ScanAsync());
    }

    /// <summary>
    /// Installs a later version, which has another unit and refuses to be unpacked while Actors is running.
    /// </summary>
    private static async Task UpgradeAsync(Document guide)
    {
        await guide.RunCommandsAsync(
            """
            mkdir /srv/next && cd /srv/next
            dpkg-deb --raw-extract /release/actors_*_amd64.deb files
            sed -i '/^Version:/s/$/+next/' files/DEBIAN/control
            sed -i 's/^Description=.*/Description=Next version/' files/usr/lib/systemd/system/actors.service
            printf '#!/bin/sh\n! pgrep Actors.Api\n' | install /dev/stdin files/DEBIAN/preinst
            dpkg-deb -Znone --build files actors_next_amd64.deb && rm -r files
            cp /etc/actors/secrets.env settings
            """,
            Cancellation
        );

        var output = await guide.RunSectionAsync("Upgrade", Cancellation);

        Assert.Contains($"Staff sign in at {HttpsMachine.Url}/console", output, StringComparison.Ordinal);
        Assert.DoesNotContain("setup-https", output, StringComparison.Ordinal);
        Assert.Equal(
            "Next version",
            await guide.RunCommandsAsync("systemctl show actors -P Description", Cancellation)
        );
        await guide.RunCommandsAsync("cmp settings /etc/actors/secrets.env", Cancellation);
    }

    private static async Task PurgeAndInstallAgainAsync(Document guide)
    {
        await guide.RunSectionAsync("Remove", Cancellation);

        await guide.RunCommandsAsync(
            """
            pgrep Actors.Api # fails
            test -e /usr/lib/actors # fails
            find /etc/systemd/system -name 'actors*' | grep . # fails
            apt-get install -y /release/actors_*_amd64.deb
            """,
            Cancellation
        );
    }

    /// <summary>
    /// Waits for an automatic backup that has the check-in, and zeroes the first page of the scan log.
    /// </summary>
    private async Task DamageAndRestoreAsync(Document installation)
    {
        await machine.InstallPackagesAsync("sqlite3");
        await installation.RunCommandsAsync(
            """
            systemctl stop actors && rm -rf /var/lib/actors/backups && systemctl start actors
            timeout 120 sh -c 'until ls /var/lib/actors/backups/*-nightly.backup; do sleep 1; done'
            systemctl stop actors
            page=$(sqlite3 /var/lib/actors/actors.db "SELECT rootpage - 1 FROM sqlite_schema WHERE name = 'tally_event'")
            dd if=/dev/zero of=/var/lib/actors/actors.db bs=4096 seek=$page count=1 conv=notrunc
            systemctl start actors
            """,
            Cancellation
        );
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            "ready\nuntil findings | grep 'The database is damaged'; do [ $SECONDS -lt 120 ]; sleep 1; done",
            Cancellation
        );

        await guide.RunSectionAsync("Database damaged", Cancellation);

        Assert.DoesNotContain(
            "damaged",
            await guide.RunCommandsAsync("findings", Cancellation),
            StringComparison.Ordinal
        );
    }

    private async Task OpenTheAdministratorsLinkAsync(Document guide)
    {
        Assert.Contains("Phones need HTTPS. Next, run", machine.InstallationOutput, StringComparison.Ordinal);
        var link = machine.InstallationOutput.Split('\n')[^1].Trim();
        Assert.StartsWith($"{HttpsMachine.Url}/console/", link, StringComparison.Ordinal);

        var page = await guide.RunCommandsAsync($"curl --location --cookie '' '{link}'", Cancellation);

        Assert.Contains("type=\"password\"", page, StringComparison.Ordinal);
    }
}
