using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>
/// A private CUPS server whose default queue, Hall, prints to a simulated IPP printer (ippeveprinter). The printer
/// prints two-sided and in colour, and is loaded with Letter paper.
/// </summary>
public sealed class CupsPrinter : IAsyncDisposable
{
    private const string ScriptPath = "tests/SystemKit/Printers/cups-printer.sh";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-cups-");
    private readonly string _port = LoopbackPorts.Allocate().ToString(CultureInfo.InvariantCulture);
    private readonly Process _shell;

    private CupsPrinter()
    {
        var start = new ProcessStartInfo("bash", [Repository.PathOf(ScriptPath), _port, "-2", "-s", "10,5"])
        {
            WorkingDirectory = _folder.FullName,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        _shell = Process.Start(start)!;
    }

    /// <summary>The value for the environment variable <c>CUPS_SERVER</c>.</summary>
    public string Server => GetPath("cups/socket");

    /// <summary>Starts the server and the printer, and waits until the queue accepts jobs.</summary>
    public static async Task<CupsPrinter> StartAsync(CancellationToken cancellationToken)
    {
        Prerequisites.Require(Prerequisite.Cups);
        var printer = new CupsPrinter();
        try
        {
            var line = await printer._shell.StandardOutput.ReadLineAsync(cancellationToken);
            return line is "ready" ? printer : throw new InvalidOperationException($"CUPS did not start: {line}");
        }
        catch
        {
            await printer.DisposeAsync();
            throw;
        }
    }

    /// <summary>Makes the next job wait with a reason such as <c>media-jam</c>, until <see cref="Resume"/>.</summary>
    public void StopNextJob(string reason) => InstructNextJob($"stop_with {reason}");

    /// <summary>
    /// Makes the next job put its sheets in the tray one by one. After each number of sheets in
    /// <paramref name="stops"/>, it waits with the reason until <see cref="Resume"/>.
    /// </summary>
    public void StopNextJob(string reason, int sheets, int[] stops) =>
        InstructNextJob(
            string.Create(
                CultureInfo.InvariantCulture,
                $"for stop in {string.Join(' ', stops)}; do print_up_to $stop; stop_with {reason}; done; print_up_to {sheets}"
            )
        );

    /// <summary>Returns the sheets that have come out of the jobs that print sheet by sheet.</summary>
    public int CountSheetsInTray() => File.Exists(GetPath("tray")) ? File.ReadAllLines(GetPath("tray")).Length : 0;

    /// <summary>Waits until the printer itself has been asked to cancel the job that it has stopped.</summary>
    public Task WaitForCancellationAsync(CancellationToken cancellationToken) =>
        Poll.UntilAsync(() => File.Exists(GetPath("cancelled")), cancellationToken);

    /// <summary>Makes CUPS complete a job as soon as the printer has it, so that CUPS can no longer cancel it.</summary>
    public Task LeaveJobsToPrinterAsync(CancellationToken cancellationToken) =>
        new Shell { Variables = { ["CUPS_SERVER"] = Server } }.RunAsync(
            $"/usr/sbin/lpadmin -p Hall -v 'ipp://localhost:{_port}/ipp/print?waitjob=false&waitprinter=false'",
            cancellationToken
        );

    public void Resume() => File.WriteAllText(GetPath("resume"), "");

    /// <summary>Makes the printer abort the next job after it has printed <paramref name="sides"/> sides.</summary>
    public void AbortNextJob(int sides) =>
        InstructNextJob(
            string.Create(CultureInfo.InvariantCulture, $"echo 'ATTR: job-impressions-completed={sides}' >&2; exit 1")
        );

    /// <summary>Makes the printer report a reason such as <c>cover-open</c> from the next job onwards.</summary>
    public void FailAfterNextJob(string reason) => InstructNextJob($"echo 'STATE: +{reason}' >&2");

    /// <summary>Waits until the printer has printed a job. Its first job has the number 1.</summary>
    public async Task<PrinterOutput> WaitForOutputAsync(int job, CancellationToken cancellationToken)
    {
        var path = GetPath(string.Create(CultureInfo.InvariantCulture, $"output/{job}"));
        await Poll.UntilAsync(() => File.Exists($"{path}.pdf"), cancellationToken);
        return new PrinterOutput(
            await File.ReadAllLinesAsync($"{path}.attributes", cancellationToken),
            await File.ReadAllBytesAsync($"{path}.pdf", cancellationToken)
        );
    }

    public async ValueTask DisposeAsync()
    {
        _shell.StandardInput.Close();
        await _shell.WaitForExitAsync();
        _shell.Dispose();
        _folder.Delete(recursive: true);
    }

    private void InstructNextJob(string commands) => File.WriteAllText(GetPath("next-job"), commands);

    private string GetPath(string name) => Path.Combine(_folder.FullName, name);
}
