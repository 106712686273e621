using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>Runs the built silo as a child process, on a free loopback port.</summary>
public sealed class SiloProcess : IAsyncDisposable
{
    private const string JoinedClusterLogText = " is active.";
    private readonly StringBuilder _output = new();
    private readonly List<(string Text, TaskCompletionSource Seen)> _outputWaiters = [];
    private readonly string _folder;
    private readonly Process _process;
    private volatile bool _isStopRequested;

    /// <summary>
    /// How many of stdout and stderr are still open. The output is complete only when both have closed, which can be
    /// after the process has exited.
    /// </summary>
    private int _openStreamCount = 2;

    private SiloProcess(string assemblyPath, string database, string[] arguments)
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
        string[] all = [assemblyPath, "--ConnectionStrings:Actors", database, "--Data:Path", _folder, .. arguments];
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
    }

    /// <summary>The process ID.</summary>
    public int ProcessId { get; }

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

    /// <summary>Kills the process with SIGKILL.</summary>
    public async Task KillAsync()
    {
        _isStopRequested = true;
        if (!_process.HasExited)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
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
        await _process.WaitForExitAsync();
        if (_process.ExitCode != 0)
        {
            throw new InvalidOperationException($"The silo ended with code {_process.ExitCode}. It printed:\n{Output}");
        }
    }

    /// <summary>Suspends the process with SIGSTOP. Its connections stay open.</summary>
    public Task FreezeAsync() => SignalAsync("STOP");

    /// <summary>Resumes the process with SIGCONT.</summary>
    public Task ResumeAsync() => SignalAsync("CONT");

    /// <summary>Waits for the process to exit and returns its exit code.</summary>
    public async Task<int> WaitForExitAsync(CancellationToken cancellationToken)
    {
        await _process.WaitForExitAsync(cancellationToken);
        return _process.ExitCode;
    }

    /// <summary>Waits for the process to exit and returns whether the exit was unexpected.</summary>
    internal async Task<bool> WaitForCrashAsync()
    {
        await _process.WaitForExitAsync();
        return !_isStopRequested;
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task SignalAsync(string signal) =>
        await new Shell().RunAsync($"kill -{signal} {_process.Id}", CancellationToken.None);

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
