using System.Collections.Concurrent;
using System.Diagnostics;

namespace Actors.Browser.Tests.Printing;

/// <summary>Runs the kiosk launcher (deploy/kiosk/actors-kiosk) on a virtual display.</summary>
internal sealed class KioskProcess : IAsyncDisposable
{
    public const string LauncherPath = "deploy/kiosk/actors-kiosk";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-kiosk-");
    private readonly string _debuggingPort = LoopbackPorts.Allocate().ToString(CultureInfo.InvariantCulture);
    private readonly ConcurrentQueue<string?> _output = new();
    private readonly ProcessStartInfo _start;
    private Process _process;
    private IPlaywright? _playwright;

    /// <param name="printing">The value of <c>ACTORS_PRINTING</c>.</param>
    public KioskProcess(Uri server, string token, CupsPrinter printer, string printing = "cups")
    {
        _start = new ProcessStartInfo(
            "xvfb-run",
            ["-a", "-s", "-screen 0 1080x1920x24", Repository.PathOf(LauncherPath)]
        )
        {
            // Redirect the streams so that the kiosk does not keep the test runner's output pipe open.
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["CUPS_SERVER"] = printer.Server,
                ["ACTORS_URL"] = server.ToString(),
                ["ACTORS_TOKEN"] = token,
                ["ACTORS_PRINTING"] = printing,
                ["ACTORS_PROFILE"] = Path.Combine(_folder.FullName, "profile"),
                ["ACTORS_REBOOT"] = $"touch {RebootMarkerPath}",
                ["ACTORS_OPTIONS"] = $"--no-sandbox --disable-gpu --remote-debugging-port={_debuggingPort}",
            },
        };
        _process = Launch();
    }

    /// <summary>The path of a file that exists once a reboot was requested.</summary>
    public string RebootMarkerPath => Path.Combine(_folder.FullName, "rebooted");

    /// <summary>The output of the launcher and the browser.</summary>
    public string Output => string.Join('\n', _output);

    /// <summary>Returns the page on the kiosk's screen. Call it once per start, after the kiosk has connected.</summary>
    public async Task<IPage> WatchScreenAsync()
    {
        _playwright = await Playwright.CreateAsync();
        var browser = await _playwright.Chromium.ConnectOverCDPAsync($"http://127.0.0.1:{_debuggingPort}");
        return browser.Contexts[0].Pages.First(page => page.Url.Contains("/terminal", StringComparison.Ordinal));
    }

    /// <summary>Kills the launcher, the browser and the virtual display, without letting them clean up.</summary>
    public async Task KillAsync()
    {
        _playwright?.Dispose();
        _playwright = null;
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
    }

    /// <summary>Starts a killed kiosk again, with the same profile.</summary>
    public void Restart()
    {
        _process.Dispose();
        _process = Launch();
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
        try
        {
            _folder.Delete(recursive: true);
        }
        catch (IOException)
        {
            // The browser may still be writing to the temporary folder as it exits. Leaving the folder behind is
            // harmless.
        }
    }

    private Process Launch()
    {
        var process = Process.Start(_start)!;
        process.OutputDataReceived += (_, line) => _output.Enqueue(line.Data);
        process.ErrorDataReceived += (_, line) => _output.Enqueue(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }
}
