using static Actors.Deploy.Tests.Documents.InstalledMachine;

namespace Actors.Deploy.Tests.Documents;

/// <summary>
/// Runs one API process under systemd. Each test injects a fault, then diagnoses and fixes it with the guide's
/// commands.
/// </summary>
public sealed class InstalledServerTests(InstalledMachine machine) : IClassFixture<InstalledMachine>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Settings_InBothFiles_ApplyAndAllowPort443()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync(
            "echo 'urls=http://localhost:5080;http://localhost:443' >>/etc/actors/secrets.env",
            Cancellation
        );

        await guide.RunSectionAsync("Settings", Cancellation);

        await guide.RunCommandsAsync(WaitUntilReadyCommand, Cancellation);
        var settings = await guide.RunCommandsAsync(
            """curl -H "Authorization: Bearer $TOKEN" http://localhost:443/api/settings?given=true""",
            Cancellation
        );
        Assert.Contains("counter.example.org", settings, StringComparison.Ordinal);
    }

    [Fact]
    public async Task BackupFolder_OnAnotherDisk_IsWritableForTheService()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync("mkdir /media/usb && mount -t tmpfs -o mode=755 usb /media/usb", Cancellation);

        await guide.RunSectionAsync("Backups on another disk", Cancellation);

        await guide.RunCommandsAsync(
            $$"""
            {{WaitUntilReadyCommand}}
            as_service() { nsenter --target $(systemctl show actors -P MainPID) --mount runuser -u actors -- "$@"; }
            as_service touch /media/usb/actors/written
            as_service touch /media/usb/written # fails
            rm /media/usb/actors/written
            sed -i /^Backup__Folder/d /etc/actors/secrets.env && systemctl restart actors
            {{WaitUntilReadyCommand}}
            """,
            Cancellation
        );
    }

    [Fact]
    public async Task Command_RunByRoot_ReachesRootsFilesAndLeavesTheDataToTheService()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var foreignFiles = await guide.RunCommandsAsync(
            """
            install -d -m 700 /root/private
            cd /root/private
            actors backup now.backup >/dev/null
            actors backup now.backup >/dev/null 2>&1 # fails
            actors erasures erasures.json >/dev/null
            actors erasures erasures.json >/dev/null
            systemctl stop actors
            actors restore now.backup --replace --erasures=erasures.json >/dev/null
            echo damaged >erasures.json
            actors restore --replace /root/private/now.backup >restored.txt
            grep -q 'could not be read' restored.txt
            find now.backup erasures.json ! -user root -o ! -perm 600
            find /var/lib/actors/ ! -user actors
            """,
            Cancellation
        );
        await guide.RunCommandsAsync($"systemctl start actors\n{WaitUntilReadyCommand}", Cancellation);

        Assert.Empty(foreignFiles);
    }

    [Fact]
    public async Task BackupGuide_InAFolderOfRoot_RunsOnThePackage()
    {
        Prerequisites.Require(Prerequisite.Gpg);
        await using var guide = machine.OpenGuide("docs/operate/backup.md");
        await guide.RunCommandsAsync("install -d -m 700 /root/guide && cd /root/guide", Cancellation);

        await guide.RunUpToSectionAsync("Restore", Cancellation);
        await guide.RunCommandsAsync("gpgconf --kill all; systemctl stop actors", Cancellation);
        await guide.RunUpToSectionAsync("From the embedded database to PostgreSQL", Cancellation);
        await guide.RunSectionAsync("Use other backup tools", Cancellation);

        await guide.RunCommandsAsync($"systemctl start actors\n{WaitUntilReadyCommand}", Cancellation);
    }

    [Fact]
    public async Task Command_WithLinksThatTheServicePlanted_ReachesNoFileOfRoot()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var output = await guide.RunCommandsAsync(
            """
            install -d -m 700 /root/secrets && echo secret >/root/secrets/key && cd /var/lib/actors
            mkdir -p files && chown actors files
            ln -s /root/secrets/key files/key
            actors backup /root/stolen.backup # fails
            rm files/key
            ln -sf /root/secrets/lock backup.lock
            actors backup /root/stolen.backup # fails
            rm backup.lock
            ln -s /root/secrets planted
            actors backup planted/night.backup # fails
            actors restore planted/key # fails
            rm planted
            install -d -o actors -m 500 locked && ln -s /root/secrets/key locked/erasures.json
            actors erasures locked/erasures.json # fails
            actors backup locked/night.backup # fails
            rm -r locked
            echo "Files: $(echo /root/secrets/* /root/stolen*)"
            """,
            Cancellation
        );

        Assert.Contains("'planted' leads through a link to /root/secrets", output, StringComparison.Ordinal);
        Assert.EndsWith("Files: /root/secrets/key /root/stolen*", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Https_WithoutADomainName_IsServedByTheService()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        await guide.RunSectionAsync("Without a domain name", Cancellation);

        await guide.RunCommandsAsync(
            $"""
            {BuildRetryCommand("curl --cacert /var/lib/actors/https/ca.crt https://localhost:5443/healthz")}
            sed -i /Https__Enabled/d /etc/actors/secrets.env && systemctl restart actors
            {WaitUntilReadyCommand}
            """,
            Cancellation
        );
    }

    [Fact]
    public async Task Converter_AsASystemdService_ConvertsAndIsIsolatedFromTheHost()
    {
        const string GuidePath = "deploy/README.md";
        const string Section = "Photos and office files";
        const string InstallCommand = "apt-get install ";
        await using var guide = machine.OpenGuide(GuidePath);

        // The container has no network, so download the guide's packages beforehand.
        var install = new MarkdownFile(GuidePath)
            .CommandBlocks.Single(block => block.Sections.Contains(Section))
            .Commands.Replace("\\\n", "", StringComparison.Ordinal)
            .Split('\n')
            .Single(command => command.StartsWith(InstallCommand, StringComparison.Ordinal));
        await machine.InstallPackagesAsync($"--download-only {install[InstallCommand.Length..]}");
        await guide.RunSectionAsync(Section, Cancellation);

        await guide.RunCommandsAsync(
            $$"""
            {{WaitUntilReadyCommand}}
            for name in letter.docx photo.heic; do
                PIN=$(curl -H "Authorization: Bearer $TOKEN" localhost:5080/print/file --json '{"filename":"a"}' |
                    jq -r .pin)
                curl -T /mnt/tests/samples/$name localhost:5080/api/print/files/$PIN/document
            done
            curl localhost:5080/readyz | jq -e '.printing.missing == ["libheif 1.18 or newer, with heif-convert"]'
            BOX=/proc/$(systemctl show actors-convert -P MainPID)
            ls $BOX/root/etc/passwd # fails
            ls $BOX/root/var/lib/actors # fails
            [ $(readlink $BOX/ns/net) != $(readlink /proc/1/ns/net) ]
            """,
            Cancellation
        );
    }

    [Fact]
    public async Task LostAdminToken_IsReplacedAndRevoked()
    {
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunCommandsAsync(
            "LOST=$(cat /var/lib/actors/admin-token) TOKEN=act_forgotten; rm /var/lib/actors/admin-token",
            Cancellation
        );
        await guide.RunSectionAsync("First look", Cancellation);

        await guide.RunSectionAsync("Lost administrator token", Cancellation);

        var refusal = await guide.RunCommandsAsync(
            """curl -H "Authorization: Bearer $LOST" $ACTORS/api/tokens # fails""",
            Cancellation
        );
        Assert.Contains("unauthenticated", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task FullDisk_IsReported_AndWritesResumeWithoutARestart()
    {
        const string Write = """curl -H "$AUTH" -X PUT $ACTORS/api/campaigns/disk --json '{"name":"Disk"}'""";
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            $"""
            systemctl stop actors
            mount -t tmpfs -o size=64m disk /srv
            cp -a /var/lib/actors /srv/ && mount --bind /srv/actors /var/lib/actors
            mkdir /srv/apt && mount --bind /srv/apt /var/cache/apt/archives
            systemctl start actors && ready
            BEFORE=$(systemctl show actors -p MainPID)
            cat /dev/zero >/var/cache/apt/archives/old.deb # fails
            {BuildRetryCommand("! curl -s $ACTORS/readyz")}
            """,
            Cancellation
        );
        Assert.Contains(
            "error: 503",
            await guide.RunCommandsAsync($"{Write} # fails", Cancellation),
            StringComparison.Ordinal
        );

        await guide.RunSectionAsync("Full disk", Cancellation);

        await guide.RunCommandsAsync(
            $"umount /var/cache/apt/archives\n{Write}\n[ $BEFORE = $(systemctl show actors -p MainPID) ]",
            Cancellation
        );
    }

    [Fact]
    public async Task WrongSmtpPassword_IsReported_AndMailIsSentAfterItIsCorrected()
    {
        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            $$"""
            sleep infinity | /opt/node /mnt/tests/node/mail-server.mjs \
                '{"user":"counter","password":"right","disabled":["STARTTLS"]}' >/tmp/inbox &
            {{BuildRetryCommand("[ -s /tmp/inbox ]")}}
            printf 'Mail__%s\n' Host=127.0.0.1 Port=$(jq .port /tmp/inbox) Security=none \
                From=counter@example.org User=counter Password=wrong >>/etc/actors/secrets.env
            systemctl restart actors && ready
            curl -H "$AUTH" -X PUT $ACTORS/api/campaigns/mail --json '{"name":"Mail"}'
            curl -H "$AUTH" $ACTORS/api/campaigns/mail/import --data-binary $'Name;E-mail\nCurie;marie@example.org\n'
            curl -H "$AUTH" $ACTORS/api/campaigns/mail/mailing --json '{"subject":"Your code","text":"Hello"}'
            {{BuildRetryCommand("findings | grep mails")}}
            """,
            Cancellation
        );

        await guide.RunNextBlockAsync("Mail not leaving", Cancellation);
        await guide.RunCommandsAsync("sed -i s/Password=wrong/Password=right/ /etc/actors/secrets.env", Cancellation);
        await guide.RunSectionAsync("Mail not leaving", Cancellation);

        Assert.Contains(
            "you@example.org",
            await guide.RunCommandsAsync("cat /tmp/inbox", Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Kiosk_IsInstalled_Disconnects_AndReconnects()
    {
        const string Connected =
            """curl -H "Authorization: Bearer $TOKEN" localhost:5080/api/print/terminals | jq -e '.items[0].connected' >/dev/null""";
        const string TwoSided =
            """curl -H "Authorization: Bearer $TOKEN" localhost:5080/api/print/terminals | jq -e '.items[0].abilities.twoSided' >/dev/null""";
        await machine.InstallPackagesAsync("avahi-daemon cups-ipp-utils dbus-user-session xvfb");
        await machine.InstallPackagesAsync(
            "--download-only chromium chromium-sandbox cups curl python3-cups qpdf sudo fonts-dejavu-core"
        );
        await using var kiosk = machine.OpenGuide("deploy/kiosk/README.md");
        kiosk.Replacements["printer.example.org"] = "localhost:8631";
        kiosk.Replacements["https://print.example.org"] = "http://localhost:5080";
        await kiosk.RunCommandsAsync(
            $"""
            cd /usr/share/doc/actors/deploy/kiosk
            mkdir /tmp/paper && systemctl start avahi-daemon
            systemd-run ippeveprinter -p 8631 -2 -k -d /tmp/paper -c /bin/true -f application/pdf,image/pwg-raster Hall
            systemd-run Xvfb :0
            useradd --create-home kiosk && loginctl enable-linger kiosk
            {BuildRetryCommand("systemctl --user -M kiosk@ set-environment DISPLAY=:0")}
            """,
            Cancellation
        );
        await kiosk.RunSectionAsync("Install", Cancellation);
        await kiosk.RunCommandsAsync(
            """
            sudo --list --other-user kiosk systemctl reboot
            sudo --list --other-user kiosk /usr/sbin/cupsenable Hall
            curl -H "Authorization: Bearer $TOKEN" localhost:5080/api/print/terminals --json '{"name":"Hall"}' |
                jq -r '"ACTORS_TOKEN=" + .token' >>~kiosk/.config/actors-kiosk
            """,
            Cancellation
        );
        await kiosk.RunToEndAsync(Cancellation);
        await kiosk.RunCommandsAsync(
            $"{BuildRetryCommand("ls /tmp/paper/* 2>/dev/null")}\n{BuildRetryCommand(Connected)}",
            Cancellation
        );
        await kiosk.RunCommandsAsync(BuildRetryCommand(TwoSided), Cancellation);

        await using var guide = machine.OpenGuide("docs/operate/faults.md");
        await guide.RunSectionAsync("First look", Cancellation);
        await guide.RunCommandsAsync(
            $"""
            cupsdisable Hall
            sed -i s/:5080/:5081/ ~kiosk/.config/actors-kiosk && systemctl --user -M kiosk@ restart actors-kiosk
            {BuildRetryCommand($"! {Connected} && journalctl -t actors-kiosk | grep 'port 5081'")}
            """,
            Cancellation
        );
        await guide.RunNextBlockAsync("Terminal silent", Cancellation);
        await guide.RunNextBlockAsync("Terminal silent", Cancellation);
        await guide.RunCommandsAsync("sed -i s/:5081/:5080/ ~kiosk/.config/actors-kiosk", Cancellation);
        await guide.RunSectionAsync("Terminal silent", Cancellation);

        await guide.RunCommandsAsync(
            $"""
            {BuildRetryCommand(Connected)}
            lpstat -p | grep enabled
            # a second machine with the same token
            curl -o /dev/null $ACTORS/qr -H "Authorization: $(sed -n s/ACTORS_TOKEN=//p ~kiosk/.config/actors-kiosk)" -H 'Connection: Upgrade' \
                -H 'Upgrade: websocket' -H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' || true &
            {BuildRetryCommand("journalctl -u actors | grep 'is connected already'")}
            systemctl --user -M kiosk@ stop actors-kiosk
            """,
            Cancellation
        );
    }
}
