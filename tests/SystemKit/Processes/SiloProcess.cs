using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>Runs the built silo as a child process, on a free loopback port.</summary>
public sealed class SiloProcess : IAsyncDisposable
{
    /// <summary>Simulated readers are much faster than a door, and even their refusals must all be logged.</summary>
    public const string FastReadersSetting = "--Tally:MaxPassagesPerMinute=1000000";

    private const string JoinedClusterLogText = " is active.";
    private readonly StringBuilder _output = new();
    private readonly List<(string Text, TaskCompletionSource Seen)> _outputWaiters = [];
    private readonly string _folder;
    private readonly Process _process;
    private readonly Task<int> _exitCode;
    private volatile bool _isStopRequested;

    /// <summary>
    /// How many of stdout and stderr are still open. The output is complete only when both have closed, which can be
    /// after the process has exited.
    /// </summary>
    private int _openStreamCount = 2;

    private SiloProcess(string assemblyPath, string database, string[] arguments, TimeSpan? clockOffset = null)
    {
        Prerequisites.RequireLinux();
        _folder = Directory.CreateTempSubdirectory("actors-silo-").FullName;
        var start = new ProcessStartInfo("dotnet")
        {
            WorkingDirectory = _folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (clockOffset is { } offset)
        {
            ShiftClock(start, offset);
        }

        string[] all =
        [
            assemblyPath,
            "--ConnectionStrings:Actors",
            database,
            "--Data:Path",
            _folder,
            FastReadersSetting,
            .. arguments,
        ];
        foreach (var argument in all)
        {
            start.ArgumentList.Add(argument);
        }

        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => AppendOutput(line.Data);
        _process.ErrorDataReceived += (_, line) => AppendOutput(line.Data);
        _process.Start();
        ProcessId = _process.Id;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        _exitCode = ReadExitCodeAsync();
    }

    /// <summary>The process ID.</summary>
    public int ProcessId { get; }

    /// <summary>Whether the process has exited. This can also be read after disposal.</summary>
    public bool HasExited => _exitCode.IsCompleted;

    /// <summary>The process's output so far.</summary>
    public string Output
    {
        get
        {
            lock (_output)
            {
                return _output.ToString();
            }
        }
    }

    /// <summary>Starts a silo and waits until it has joined the cluster.</summary>
    public static async Task<SiloProcess> StartAsync(
        string database,
        CancellationToken cancellationToken,
        params string[] arguments
    )
    {
        var silo = Start(database, arguments);
        try
        {
            await silo.WaitUntilActiveAsync(cancellationToken);
            return silo;
        }
        catch
        {
            await silo.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts a silo without waiting for it.</summary>
    public static SiloProcess Start(string database, params string[] arguments) =>
        StartPublished(publishFolder: null, database, arguments);

    /// <summary>Starts a silo whose clock differs from the machine's, without waiting for it.</summary>
    public static SiloProcess StartWithClock(string database, TimeSpan offset, string[] arguments) =>
        new(Programs.GetAssemblyPath(Programs.Silo), database, arguments, offset);

    /// <summary>Starts a silo from a folder such as <c>artifacts/publish</c>, without waiting for it.</summary>
    public static SiloProcess StartPublished(string? publishFolder, string database, params string[] arguments) =>
        new(Programs.GetAssemblyPath(Programs.Silo, publishFolder), database, arguments);

    /// <summary>Starts another program that accepts a silo's settings, without waiting for it.</summary>
    public static SiloProcess StartProgram(string program, string database) =>
        new(Programs.GetAssemblyPath(program), database, []);

    /// <summary>Waits until the silo has joined the cluster.</summary>
    public Task WaitUntilActiveAsync(CancellationToken cancellationToken) =>
        WaitForOutputAsync(JoinedClusterLogText).WaitAsync(cancellationToken);

    /// <summary>Waits until the output contains this text. Fails if the process exits first.</summary>
    public Task WaitForOutputAsync(string words)
    {
        var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_output)
        {
            _outputWaiters.Add((words, seen));
            CompleteOutputWaiters(_output.ToString());
        }

        return seen.Task;
    }

    /// <summary>Kills the process with SIGKILL, unless it has exited.</summary>
    public async Task KillAsync()
    {
        if (!HasExited)
        {
            _isStopRequested = true;
            _process.Kill();
            await WaitForExitAsync(CancellationToken.None);
        }
    }

    /// <summary>Shuts the silo down gracefully with SIGTERM.</summary>
    /// <exception cref="InvalidOperationException">
    /// The exit code was not 0. The message includes the output.
    /// </exception>
    public async Task StopGracefullyAsync()
    {
        _isStopRequested = true;
        await SignalAsync("TERM");
        var exitCode = await WaitForExitAsync(CancellationToken.None);
        if (exitCode != 0)
        {
            throw new InvalidOperationException($"The silo ended with code {exitCode}. It printed:\n{Output}");
        }
    }

    /// <summary>Suspends the process with SIGSTOP. Its connections stay open.</summary>
    public Task FreezeAsync() => SignalAsync("STOP");

    /// <summary>Resumes the process with SIGCONT.</summary>
    public Task ResumeAsync() => SignalAsync("CONT");

    /// <summary>Suspends the process, or returns false if it has exited.</summary>
    public Task<bool> TryFreezeAsync() => TrySignalAsync("STOP");

    /// <summary>Resumes the process, or returns false if it has exited.</summary>
    public Task<bool> TryResumeAsync() => TrySignalAsync("CONT");

    /// <summary>Waits for the process to exit and returns its exit code.</summary>
    public Task<int> WaitForExitAsync(CancellationToken cancellationToken) => _exitCode.WaitAsync(cancellationToken);

    /// <summary>Waits for the process to exit. Returns null if the test has stopped it.</summary>
    internal async Task<ProcessExit?> WaitForCrashAsync()
    {
        var exitCode = await WaitForExitAsync(CancellationToken.None);
        return _isStopRequested ? null : ProcessExit.Create($"exited with code {exitCode}", Output);
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private static void ShiftClock(ProcessStartInfo start, TimeSpan offset)
    {
        Prerequisites.Require(Prerequisite.FakeTime);
        start.Environment["LD_PRELOAD"] = "/usr/$LIB/faketime/libfaketimeMT.so.1";
        start.Environment["FAKETIME"] = offset.TotalSeconds.ToString("+0;-0", CultureInfo.InvariantCulture);
        start.Environment["FAKETIME_DONT_FAKE_MONOTONIC"] = "1";
        start.Environment["FAKETIME_FORCE_MONOTONIC_FIX"] = "0";
    }

    private async Task<int> ReadExitCodeAsync()
    {
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }

    private async Task SignalAsync(string signal)
    {
        if (!await TrySignalAsync(signal))
        {
            throw new InvalidOperationException($"The silo exited before SIG{signal}. It printed:\n{Output}");
        }
    }

    private async Task<bool> TrySignalAsync(string signal)
    {
        // The ID of a process that has exited may belong to another process by now.
        if (HasExited)
        {
            return false;
        }

        var (code, _) = await new Shell().TryRunAsync($"kill -{signal} {ProcessId}", CancellationToken.None);
        return code == 0;
    }

    private void AppendOutput(string? line)
    {
        lock (_output)
        {
            if (line is null)
            {
                _openStreamCount--;
            }

            _output.AppendLine(line);
            CompleteOutputWaiters(line ?? "");
        }
    }

    private void CompleteOutputWaiters(string printed)
    {
        foreach (var (text, seen) in _outputWaiters)
        {
            if (printed.Contains(text, StringComparison.Ordinal))
            {
                seen.TrySetResult();
            }
            else if (_openStreamCount == 0)
            {
                seen.TrySetException(new InvalidOperationException($"The silo ended. It printed:\n{_output}"));
            }
        }

        _outputWaiters.RemoveAll(awaited => awaited.Seen.Task.IsCompleted);
    }
}
