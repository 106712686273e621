using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Actors.SystemTests.Cli;

/// <summary>
/// Tests the API program's command line: how it rejects invalid settings at startup, and its help text.
/// </summary>
public sealed class ProgramTests : IDisposable
{
    private readonly CommandLine _program = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _program.Dispose();

    [Theory]
    [InlineData("--Data:Pth is not a setting of this program. Did you mean Data:Path?", "--Data:Pth", "x")]
    [InlineData("Mail:Port is 'abc', but must be a whole number.", "--Mail:Port", "abc")]
    [InlineData("Tally:MaxWalkInsPerReader", "--Tally:MaxWalkInsPerReader", "0")]
    [InlineData(
        "ConnectionStrings:Actors is not a valid PostgreSQL connection string",
        "--ConnectionStrings:Actors",
        "Database=actors"
    )]
    [InlineData(
        "ConnectionStrings:Redis is set, but there is no ConnectionStrings:Actors",
        "--ConnectionStrings:Redis",
        "localhost"
    )]
    [InlineData("Cluster:Gateway must be a port", "--Cluster:Gateway", "0")]
    [InlineData("Cluster:HealthPort must be a port", "--Cluster:HealthPort", "0")]
    [InlineData("urls has 'nowhere'", "--urls", "nowhere")]
    [InlineData("Proxy:Known has 'x'", "--Proxy:Known", "x")]
    [InlineData("Admin:Token can be guessed", "--Admin:Token", "aaaaaaaaaaaaaaaa")]
    [InlineData("Admin:Token can be guessed", "--Admin:Token", "1234567890123456")]
    [InlineData("Admin:Token can be guessed", "--Admin:Token", "passwordpassword")]
    [InlineData("There is no command 'strat'", "strat")]
    [InlineData("'.' exists already", "backup", ".")]
    [InlineData("There is no file 'yesterday'", "restore", "yesterday")]
    [InlineData("Backup:Passphrase must have 12 characters", "backup", "today", "--Backup:Passphrase", "short")]
    [InlineData("Backup:Passphrase is set but empty", "backup", "today", "--Backup:Passphrase", "")]
    [InlineData("Backup:Passphrase is set but empty", "restore", "yesterday", "--Backup:Passphrase", " ")]
    [InlineData("There is no scope 'tally.raed'", "token", "create", "--name", "a", "--scope", "tally.raed")]
    [InlineData(
        "The token name must be 1 to 100 characters on one line.",
        "token",
        "create",
        "--name",
        "a\nb",
        "--scope",
        "admin"
    )]
    [InlineData("--expires must be", "token", "create", "--name", "a", "--scope", "admin", "--expires", "2020-01-01")]
    [InlineData("--expires must be", "token", "create", "--name", "a", "--scope", "admin", "--expires", "soon")]
    public async Task Start_InvalidArgument_ExitsWithCode2AndNoStackTrace(string expected, params string[] arguments)
    {
        var (code, _, errors) = await _program.RunAsync(arguments);

        Assert.Equal(2, code);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_UnknownSettingInTheEnvironment_ReportsIt()
    {
        var (code, _, errors) = await _program.RunAsync([], ("MAIL__HOTS", "x"), ("MAIL", "/var/mail/me"));

        Assert.Equal(2, code);
        Assert.Contains("MAIL__HOTS", errors, StringComparison.OrdinalIgnoreCase);
        Assert.Single(errors.Trim().Split('\n'));
    }

    [Fact]
    public async Task Start_UnknownSettingInTheFile_ReportsIt()
    {
        await File.WriteAllTextAsync(
            Path.Combine(_program.Folder, "appsettings.json"),
            """{"Dta":{"Path":"x"}}""",
            Cancellation
        );
        var (code, _, errors) = await _program.RunAsync([]);

        Assert.Equal(2, code);
        Assert.Contains("Dta:Path in appsettings.json", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_DataFolderInUse_FailsWithoutAStackTrace()
    {
        var running = await SharedApi.GetAsync();
        var (code, _, errors) = await _program.RunAsync([
            "--urls",
            "http://127.0.0.1:0",
            "--Data:Path",
            running.DataPath,
        ]);

        Assert.Equal(1, code);
        Assert.Contains($"The data folder {running.DataPath} is in use", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_PortInUse_FailsWithoutAStackTrace()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var (code, output, errors) = await _program.RunAsync(["--urls", $"http://{taken.LocalEndpoint}"]);

        Assert.Equal(1, code);
        Assert.Contains("another program is using the port", errors, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", errors + output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_UnwritableDataFolder_FailsWithTheReason()
    {
        var (code, _, errors) = await _program.RunAsync(["--Data:Path", "/proc/actors"]);

        Assert.Equal(1, code);
        Assert.Contains("/proc/actors cannot be written to", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_WithMismatchedVapidKeys_NamesBothSettingsInTheError()
    {
        var (_, first, _) = await _program.RunAsync(["vapid"]);
        var (_, second, _) = await _program.RunAsync(["vapid"]);

        var (code, _, errors) = await _program.RunAsync([$"--{first.Split('\n')[0]}", $"--{second.Split('\n')[1]}"]);

        Assert.Equal(2, code);
        Assert.Contains("Push:PublicKey does not belong to Push:PrivateKey", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CaFingerprint_WithHttps_IsTheSameOnTheCaPageAndInTheConsoleOutput()
    {
        await using var running = await ApiProcess.StartAsync(Cancellation, "--https", "--Https:Port", "0");
        using var phone = running.CreateClient(admin: false);
        using var authority = X509CertificateLoader.LoadCertificate(
            await phone.GetByteArrayAsync("/ca.crt".ToUri(), Cancellation)
        );
        var fingerprint = string.Join(
            ':',
            authority
                .GetCertHash(HashAlgorithmName.SHA256)
                .Select(part => part.ToString("X2", CultureInfo.InvariantCulture))
        );

        using var page = await phone.GetAsync("/ca".ToUri(), Cancellation);
        var html = await page.Content.ReadAsStringAsync(Cancellation);
        var styleHash = Convert.ToBase64String(
            SHA256.HashData(Encoding.UTF8.GetBytes(html.Split("<style>")[1].Split("</style>")[0]))
        );

        Assert.Contains(
            styleHash,
            page.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal
        );
        Assert.Contains(fingerprint, html.Replace("<wbr>", "", StringComparison.Ordinal), StringComparison.Ordinal);
        await Eventually.TrueAsync(() => running.Output.Contains(fingerprint, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Help_ListsCommandsAndEachSettingOnce()
    {
        var (code, output, _) = await _program.RunAsync(["--help"]);

        Assert.Equal(0, code);
        Assert.Contains("token create", output, StringComparison.Ordinal);
        var settings = output
            .Split('\n')
            .Select(line => line.Trim())
            .Where(line =>
                line.Contains(':', StringComparison.Ordinal) && !line.Contains(' ', StringComparison.Ordinal)
            )
            .ToArray();
        Assert.Contains("Data:Path", settings);
        Assert.Equal(settings.Distinct(StringComparer.OrdinalIgnoreCase), settings);
    }
}
