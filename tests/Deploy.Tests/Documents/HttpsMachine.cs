namespace Actors.Deploy.Tests.Documents;

/// <summary>
/// An <see cref="InstalledMachine"/> that was set up with the three commands of deploy/README.md. internet.sh provides
/// its domain names and its certificate authority.
/// </summary>
public sealed class HttpsMachine : InstalledMachine
{
    public const string Url = "https://counter.example.org";

    /// <summary>What the three commands printed.</summary>
    public string InstallationOutput { get; private set; } = "";

    public static string BuildSetupCommand(string name) =>
        $"actors setup-https {name} --acme https://localhost:14000/dir";

    protected override async Task InstallAsync()
    {
        await InstallPackagesAsync("pebble");
        await InstallPackagesAsync("--download-only caddy");
        await using var guide = OpenGuide("deploy/README.md");
        guide.Replacements["actors setup-https counter.example.org"] = BuildSetupCommand("counter.example.org");
        await guide.RunCommandsAsync("/mnt/tests/Deploy.Tests/Documents/internet.sh", Cancellation);
        InstallationOutput = await guide.RunSectionAsync("Install", Cancellation);
        await CreateAdminTokenAsync(guide);
    }
}
