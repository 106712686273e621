using System.ComponentModel;
using System.Diagnostics;

namespace Actors.Api.Printing;

/// <summary>A worker process that checks one PDF at a time, with limits on memory and CPU time.</summary>
internal sealed class PdfChecker(Process process) : IDisposable
{
    private const int MaxErrorLength = 1_000;

    /// <summary>
    /// The wall-clock time limit for checking one PDF. On an overloaded machine, a check could otherwise take very long
    /// without reaching its CPU time limit.
    /// </summary>
    private static readonly TimeSpan s_responseTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// The only environment variables passed to the worker. Any other variable could contain a secret.
    /// </summary>
    private static readonly string[] s_allowedEnvironmentVariables =
    [
        "PATH",
        "HOME",
        "TMPDIR",
        "TMP",
        "TEMP",
        "SYSTEMROOT",
        "LD_LIBRARY_PATH",
        "DOTNET_ROOT",
        "DOTNET_ROOT_X64",
        "DOTNET_ROOT_ARM64",
        "DOTNET_BUNDLE_EXTRACT_BASE_DIR",
    ];

    private readonly Task<string> _errorOutput = ReadErrorOutputAsync(process.StandardError);

    /// <summary>The CPU time that the process has used, or zero after it has exited.</summary>
    private TimeSpan CpuTime
    {
        get
        {
            try
            {
                return process.TotalProcessorTime;
            }
            catch (Exception exception) when (exception is InvalidOperationException or Win32Exception)
            {
                return TimeSpan.Zero;
            }
        }
    }

    public static PdfChecker Start()
    {
        // The worker is a second instance of this program. Start it with "dotnet Actors.Api.dll", unless this process
        // runs from its own executable, in which case dotnet may not be installed.
        var program = Path.Combine(AppContext.BaseDirectory, "Actors.Api.dll");
        var host = Path.GetFileNameWithoutExtension(Environment.ProcessPath) is "dotnet"
            ? Environment.ProcessPath!
            : "dotnet";
        var start =
            File.Exists(program) && Path.GetFileName(Environment.ProcessPath) is not ("Actors.Api" or "Actors.Api.exe")
                ? new ProcessStartInfo(host, [program, PdfWorker.CommandName])
                : new ProcessStartInfo(Environment.ProcessPath!, [PdfWorker.CommandName]);
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.WorkingDirectory = AppContext.BaseDirectory;
        foreach (
            var name in start
                .Environment.Keys.Except(s_allowedEnvironmentVariables, StringComparer.OrdinalIgnoreCase)
                .ToList()
        )
        {
            start.Environment.Remove(name);
        }

        start.Environment["DOTNET_GCHeapHardLimit"] = $"0x{WorkerMemory.HeapBytes:X}";
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_TieredPGO"] = "0";
        return new PdfChecker(
            Process.Start(start) ?? throw new InvalidOperationException("The PDF worker process did not start.")
        );
    }

    /// <summary>Has the worker check or convert a file.</summary>
    /// <remarks>After any exception, the worker cannot be reused and must be disposed.</remarks>
    /// <param name="cpuTimeLimit">The maximum CPU time for the check.</param>
    /// <exception cref="IOException">The check exceeded the CPU time limit, or the file crashed the process.</exception>
    /// <exception cref="DependencyUnavailableException">The process ended for a reason other than the file.</exception>
    /// <exception cref="WorkerMemoryException">A picture exceeded the memory limit.</exception>
    /// <exception cref="TimeoutException">The process did not respond within the wall-clock limit.</exception>
    /// <exception cref="OperationCanceledException">The caller cancelled while the process was busy.</exception>
    public async Task<PdfCheckResult> RunAsync(
        PdfWorkerRequest request,
        TimeSpan cpuTimeLimit,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var initialCpuTime = CpuTime;
        var started = time.GetTimestamp();
        var responseTask = SendRequestAsync(request.ToLine());
        while (
            await Task.WhenAny(responseTask, Task.Delay(s_pollInterval, time, CancellationToken.None)) != responseTask
        )
        {
            // Cancelling kills the worker, and starting a new one is expensive. Check for cancellation only once per
            // poll interval, so that a quick PDF check can finish first.
            cancellationToken.ThrowIfCancellationRequested();
            if (CpuTime - initialCpuTime > cpuTimeLimit)
            {
                throw new IOException("The PDF check exceeded its CPU time limit.");
            }

            if (time.GetElapsedTime(started) > s_responseTimeout)
            {
                throw new TimeoutException("The PDF worker process timed out. The machine may be overloaded.");
            }
        }

        if (await responseTask is { } response)
        {
            return PdfCheckResult.FromLine(response);
        }

        await process.WaitForExitAsync(cancellationToken);
        if (process.ExitCode == MemoryWatchdog.ExitCode)
        {
            throw new WorkerMemoryException();
        }

        var message = $"The PDF worker process exited with {process.ExitCode}. Standard error: {await _errorOutput}";
        throw IsCrash(process.ExitCode)
            ? new EndOfStreamException(message)
            : new DependencyUnavailableException(message);
    }

    public void Dispose()
    {
        try
        {
            process.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // The process has already exited.
        }

        process.Dispose();
    }

    /// <summary>
    /// Returns whether a file can have caused an exit code. On Unix, those are 128 plus the signals from SIGILL to
    /// SIGSEGV, except SIGKILL, which the kernel sends when the machine lacks memory. On Windows, they are negative.
    /// </summary>
    private static bool IsCrash(int exitCode) => exitCode is < 0 or (>= 132 and <= 139 and not 137);

    private async Task<string?> SendRequestAsync(string line)
    {
        try
        {
            await process.StandardInput.WriteLineAsync(line);
            await process.StandardInput.FlushAsync();
        }
        catch (IOException exception)
        {
            throw new DependencyUnavailableException("The PDF worker process ended before it got the file.", exception);
        }

        return await process.StandardOutput.ReadLineAsync();
    }

    /// <summary>Reads only the start of standard error, because a stack overflow writes megabytes to it.</summary>
    private static async Task<string> ReadErrorOutputAsync(StreamReader errors)
    {
        var buffer = new char[MaxErrorLength];
        var length = await errors.ReadBlockAsync(buffer);
        errors.Close();
        return new string(buffer, 0, length).ReplaceLineEndings(" ").Trim();
    }
}
