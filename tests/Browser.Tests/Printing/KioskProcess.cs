using System.Collections.Concurrent;
using System.Diagnostics;

namespace Actors.Browser.Tests.Printing;

/// <summary>
/// Runs the kiosk launcher (deploy/kiosk/actors-kiosk) on a virtual display. The kiosk prints to PDF files in a folder.
/// </summary>
internal sealed class KioskProcess : IAsyncDisposable
{
    private const string LauncherPath = "deploy/kiosk/actors-kiosk";

    // Chromium preferences that preselect "Save as PDF" as the printer.
    private const string ChromiumPreferences = """
        {"printing":{"print_preview_sticky_settings":{"appState":"{\"recentDestinations\":[{\"id\":\"Save as PDF\",\"origin\":\"local\",\"account\":\"\"}],\"selectedDestinationId\":\"Save as PDF\",\"version\":2}"}},"savefile":{"default_directory":"FOLDER"}}
        """;

    // A fake of the CUPS command lpstat. It reports the alerts and jobs set by SetPrinterStatus, and one completed job
    // for each printed PDF file.
    private const string FakeLpstatScript = """
        #!/bin/sh
        cd "$(dirname "$0")"
        case $* in
            -d) echo 'system default destination: Hall' ;;
            '-W all -o Hall') ls paper | awk '/pdf$/ { print "Hall-" ++n "  kiosk  1024  Thu Dec 17 15:00:00 2026" }' ;;
            '-o Hall') cat jobs ;;
            *) printf 'printer Hall is idle.  enabled since Thu Dec 17 15:00:00 2026\n\tForm mounted:\n\tAlerts: %s\n\tConnection: direct\n' "$(cat alerts)" ;;
        esac
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-kiosk-");
    private readonly ConcurrentQueue<string?> _output = new();
    private readonly Process _process;

    public KioskProcess(Uri server, string token)
    {
        var profile = _folder.CreateSubdirectory("profile").CreateSubdirectory("Default");
        File.WriteAllText(
            Path.Combine(profile.FullName, "Preferences"),
            ChromiumPreferences.Replace("FOLDER", PrintOutputFolder, StringComparison.Ordinal)
        );
        Directory.CreateDirectory(PrintOutputFolder);
        File.WriteAllText(Path.Combine(_folder.FullName, "lpstat"), FakeLpstatScript);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(
                Path.Combine(_folder.FullName, "lpstat"),
                UnixFileMode.UserRead | UnixFileMode.UserExecute
            );
        }

        SetPrinterStatus("none", jobs: 0);
        _process = Process.Start(
            new ProcessStartInfo("xvfb-run", ["-a", "-s", "-screen 0 1080x1920x24", Repository.PathOf(LauncherPath)])
            {
                // Redirect the streams so that the kiosk does not keep the test runner's output pipe open.
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["PATH"] = $"{_folder.FullName}:{Environment.GetEnvironmentVariable("PATH")}",
                    ["ACTORS_URL"] = server.ToString(),
                    ["ACTORS_TOKEN"] = token,
                    ["ACTORS_PROFILE"] = profile.Parent!.FullName,
                    ["ACTORS_REBOOT"] = $"touch {RebootMarkerPath}",
                    ["ACTORS_OPTIONS"] = "--no-sandbox --disable-gpu",
                },
            }
        )!;
        _process.OutputDataReceived += (_, line) => _output.Enqueue(line.Data);
        _process.ErrorDataReceived += (_, line) => _output.Enqueue(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The path of a file that exists once a reboot was requested.</summary>
    public string RebootMarkerPath => Path.Combine(_folder.FullName, "rebooted");

    /// <summary>The output of the launcher and the browser.</summary>
    public string Output => string.Join('\n', _output);

    private string PrintOutputFolder => Path.Combine(_folder.FullName, "paper");

    /// <summary>The paths of the files printed so far.</summary>
    public IReadOnlyList<string> PrintedFiles => Directory.GetFiles(PrintOutputFolder, "*.pdf");

    /// <summary>Sets the alerts and the number of pending jobs that the printer reports.</summary>
    public void SetPrinterStatus(string alerts, int jobs)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "alerts"), alerts);
        File.WriteAllLines(
            Path.Combine(_folder.FullName, "jobs"),
            Enumerable.Range(1, jobs).Select(job => $"Hall-{job}  kiosk  1024  Thu Dec 17 15:00:00 2026")
        );
    }

    public async ValueTask DisposeAsync()
    {
        // Kill the whole process tree, which includes the virtual display and the browser.
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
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
}
