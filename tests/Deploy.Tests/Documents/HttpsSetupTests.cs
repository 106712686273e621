using static Actors.Deploy.Tests.Documents.HttpsMachine;

namespace Actors.Deploy.Tests.Documents;

/// <summary>Tests <c>actors setup-https</c>. Each test starts and ends with counter.example.org in service.</summary>
public sealed class HttpsSetupTests(HttpsMachine machine) : IClassFixture<HttpsMachine>
{
    private const string PrintConfiguration = "cat /etc/caddy/Caddyfile /etc/actors/secrets.env";

    private static readonly string s_setUpCounter = BuildSetupCommand("counter.example.org");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("https://counter.example.org", "is not a domain name")]
    [InlineData("192.0.2.10", "is not a domain name")]
    [InlineData("$'counter.example.org\\nimport x.y'", "is not a domain name")]
    [InlineData("unknown.example.org", "is not in the DNS")]
    [InlineData("elsewhere.example.org", "leads to 198.51.100.7, but this machine has: 192.0.2.10")]
    [InlineData("firewalled.example.org", "a firewall probably blocks TCP port 443")]
    public async Task Setup_WithANameThatCannotWork_ExplainsItAndKeepsThePreviousName(string name, string explanation)
    {
        await using var guide = machine.OpenGuide("deploy/README.md");
        var before = await guide.RunCommandsAsync(PrintConfiguration, Cancellation);

        var output = await guide.RunCommandsAsync($"{BuildSetupCommand(name)} # fails", Cancellation);

        Assert.Contains(explanation, output, StringComparison.Ordinal);
        Assert.Equal(before, await guide.RunCommandsAsync(PrintConfiguration, Cancellation));
        await guide.RunCommandsAsync($"curl {Url}/healthz", Cancellation);
    }

    [Fact]
    public async Task Setup_Again_ChangesNothing()
    {
        const string PrintState = $"{PrintConfiguration}; systemctl show caddy -P MainPID";
        await using var guide = machine.OpenGuide("deploy/README.md");
        var before = await guide.RunCommandsAsync(PrintState, Cancellation);

        await guide.RunCommandsAsync(s_setUpCounter, Cancellation);

        Assert.Equal(before, await guide.RunCommandsAsync(PrintState, Cancellation));
    }

    [Fact]
    public async Task Setup_WithANewNameBehindARouter_ReplacesThePreviousName()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var output = await guide.RunCommandsAsync(BuildSetupCommand("Router.Example.org"), Cancellation);

        Assert.Contains("  https://router.example.org/console/", output, StringComparison.Ordinal);
        await guide.RunCommandsAsync(
            $"""
            curl https://router.example.org/healthz
            curl {Url}/healthz # fails
            {s_setUpCounter}
            """,
            Cancellation
        );
    }

    [Fact]
    public async Task SetupAndRemove_WithTheOperatorsOwnSettings_KeepThem()
    {
        const string OwnSettings = "urls=http://*:6000\nProxy__Known=10.0.0.7\nPublic__Url=http://old.example.org";
        await using var guide = machine.OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync(
            $"""
            actors setup-https --remove
            printf %s '{OwnSettings}' >/etc/actors/secrets.env && systemctl restart actors
            {s_setUpCounter}
            """,
            Cancellation
        );
        var settings = await guide.RunCommandsAsync(
            $"""curl -H "Authorization: Bearer $TOKEN" {Url}/api/settings?given=true""",
            Cancellation
        );

        await guide.RunSectionAsync("HTTPS", Cancellation);

        var remaining = await guide.RunCommandsAsync("cat /etc/actors/secrets.env", Cancellation);
        await guide.RunCommandsAsync(
            $"""
            systemctl is-active caddy # fails
            dpkg --verify caddy | grep Caddyfile # fails
            : >/etc/actors/secrets.env && systemctl restart actors
            {s_setUpCounter}
            """,
            Cancellation
        );
        Assert.Equal(OwnSettings, remaining);
        Assert.All(["10.0.0.7", "127.0.0.1", Url], value => Assert.Contains(value, settings, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("systemctl start nginx", "systemctl stop nginx", "nginx already uses port 80")]
    [InlineData("systemctl enable nginx", "systemctl disable nginx", "nginx is stopped, but")]
    [InlineData("echo '# mine' >>/etc/caddy/Caddyfile", "sed -i '$d' /etc/caddy/Caddyfile", "has been edited")]
    public async Task Setup_BesideAnotherWebServer_ChangesNothing(string install, string uninstall, string explanation)
    {
        Prerequisites.Require(Prerequisite.Nginx);
        await using var guide = machine.OpenGuide("deploy/README.md");
        await guide.RunCommandsAsync($"actors setup-https --remove\n{install}", Cancellation);
        var before = await guide.RunCommandsAsync(PrintConfiguration, Cancellation);

        var output = await guide.RunCommandsAsync($"{s_setUpCounter} # fails", Cancellation);

        var after = await guide.RunCommandsAsync(PrintConfiguration, Cancellation);
        await guide.RunCommandsAsync($"{uninstall}\n{s_setUpCounter}", Cancellation);
        Assert.Contains(explanation, output, StringComparison.Ordinal);
        Assert.Equal(before, after);
    }

    [Fact]
    public async Task Setup_WhenTheCertificateIsNotTrusted_Fails()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var output = await guide.RunCommandsAsync(
            $"""
            mv /usr/local/share/ca-certificates/pebble.crt /srv && update-ca-certificates --fresh
            {s_setUpCounter} # fails
            mv /srv/pebble.crt /usr/local/share/ca-certificates && update-ca-certificates
            """,
            Cancellation
        );

        Assert.Contains("does not trust the certificate", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Caddy_WhenARequestFails_LogsNeitherItsUrlNorItsHeaders()
    {
        await using var guide = machine.OpenGuide("deploy/README.md");

        var log = await guide.RunCommandsAsync(
            $"""
            systemctl reload caddy && systemctl stop actors
            curl -H 'Referer: hush' {Url}/hush?uuid=hush # fails
            {InstalledMachine.BuildRetryCommand("journalctl -u caddy -o cat | grep '\"status\":502'")}
            systemctl start actors
            {InstalledMachine.WaitUntilReadyCommand}
            """,
            Cancellation
        );

        Assert.DoesNotContain("hush", log, StringComparison.Ordinal);
    }
}
