using System.Diagnostics;
using System.Net.Sockets;

namespace Actors.SystemKit;

/// <summary>Runs the built API as a child process, on a free loopback port and with its own data folder.</summary>
public sealed class ApiProcess : IAsyncDisposable
{
    /// <summary>The admin token that the API is configured with, unless it is started without a token.</summary>
    public const string AdminToken = "act_test-admin-token-for-loopback-only";

    private static readonly TimeSpan s_startTimeout = TimeSpan.FromMinutes(4);
    private readonly StringBuilder _output = new();
    private Process? _process;
    private string? _programCopyFolder;
    private string? _publishFolder;
    private bool _generatesToken;
    private string[] _launcher = [];

    private ApiProcess()
    {
        Prerequisites.RequireLinux();
        DataPath = Directory.CreateTempSubdirectory("actors-api-").FullName;
        BaseAddress = new Uri($"http://127.0.0.1:{LoopbackPorts.Allocate()}");
    }

    /// <summary>The data folder. It survives a kill, so a restarted process finds the stored data.</summary>
    public string DataPath { get; }

    /// <summary>The folder that contains the program.</summary>
    public string ProgramFolder =>
        _programCopyFolder ?? Path.GetDirectoryName(Programs.GetAssemblyPath(Programs.Api, _publishFolder))!;

    /// <summary>The address that the process listens on.</summary>
    public Uri BaseAddress { get; }

    /// <summary>The process ID.</summary>
    public int ProcessId => _process!.Id;

    public bool HasExited => _process!.HasExited;

    /// <summary>The process's working set.</summary>
    public long ResidentBytes
    {
        get
        {
            _process!.Refresh();
            return _process.WorkingSet64;
        }
    }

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

    /// <summary>Starts the API and waits until it is ready.</summary>
    public static Task<ApiProcess> StartAsync(CancellationToken cancellationToken, params string[] arguments) =>
        StartPublishedAsync(publishFolder: null, cancellationToken, arguments);

    /// <summary>Starts the API without waiting for it.</summary>
    public static ApiProcess Start(params string[] arguments)
    {
        var api = new ApiProcess();
        api.StartProcess(arguments);
        return api;
    }

    /// <summary>Starts the API from a folder such as <c>artifacts/publish</c>, or the default one for null.</summary>
    public static async Task<ApiProcess> StartPublishedAsync(
        string? publishFolder,
        CancellationToken cancellationToken,
        params string[] arguments
    )
    {
        var api = new ApiProcess { _publishFolder = publishFolder };
        try
        {
            await api.RestartAsync(cancellationToken, arguments);
            return api;
        }
        catch
        {
            await api.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts the API without an admin token, so that it generates one if none exists.</summary>
    public static async Task<ApiProcess> StartWithoutTokenAsync(
        CancellationToken cancellationToken,
        params string[] arguments
    )
    {
        var api = new ApiProcess { _generatesToken = true };
        await api.RestartAsync(cancellationToken, arguments);
        return api;
    }

    /// <summary>Starts the API through a command that replaces itself with its arguments, such as <c>env</c>.</summary>
    public static async Task<ApiProcess> StartWithLauncherAsync(
        string[] launcher,
        string? publishFolder,
        CancellationToken cancellationToken,
        params string[] arguments
    )
    {
        var api = new ApiProcess { _launcher = launcher, _publishFolder = publishFolder };
        await api.RestartAsync(cancellationToken, arguments);
        return api;
    }

    /// <summary>Starts the API without an admin token, on a device of a simulated Wi-Fi network.</summary>
    public static async Task<ApiProcess> StartOnWifiAsync(WifiHost host, CancellationToken cancellationToken)
    {
        var api = new ApiProcess { _generatesToken = true, _launcher = [await host.CreateLauncherAsync("env")] };
        await host.ExposePortAsync(api.BaseAddress.Port);
        await api.RestartAsync(cancellationToken);
        return api;
    }

    /// <summary>Starts a copy of the program, so that a test may change its files.</summary>
    public static async Task<ApiProcess> StartFromCopiedFilesAsync(CancellationToken cancellationToken)
    {
        Prerequisites.RequireLinux();
        var program = Path.GetDirectoryName(Programs.GetAssemblyPath(Programs.Api))!;
        var copy = Directory.CreateTempSubdirectory("actors-copy-").FullName;
        foreach (var file in Directory.EnumerateFiles(program, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(copy, Path.GetRelativePath(program, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        var api = new ApiProcess { _programCopyFolder = copy };
        await api.RestartAsync(cancellationToken);
        return api;
    }

    /// <summary>Starts the process again on the same data folder and port.</summary>
    public Task RestartAsync(CancellationToken cancellationToken, params string[] arguments)
    {
        StartProcess(arguments);
        return WaitUntilReadyAsync(cancellationToken);
    }

    /// <summary>Shuts the process down gracefully.</summary>
    public async Task StopAsync()
    {
        await SignalAsync("TERM");
        await _process!.WaitForExitAsync();
    }

    /// <summary>Kills the process with SIGKILL.</summary>
    public async Task KillAsync()
    {
        if (_process is { HasExited: false })
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync();
        }
    }

    /// <summary>Suspends the process with SIGSTOP. Its connections stay open but it does not respond.</summary>
    public Task FreezeAsync() => SignalAsync("STOP");

    /// <summary>Resumes the process with SIGCONT.</summary>
    public Task ResumeAsync() => SignalAsync("CONT");

    /// <summary>Creates a client of this process. It never retries a request.</summary>
    /// <param name="admin">Whether the client sends the admin token.</param>
    public HttpClient CreateClient(bool admin = true) => Configure(new HttpClient(), admin);

    /// <summary>Creates an anonymous client that connects from another local address, such as 127.0.0.7.</summary>
    public HttpClient CreateClientFrom(string address) =>
        new(
            new SocketsHttpHandler
            {
                ConnectCallback = async (context, cancellationToken) =>
                {
                    var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                    socket.Bind(new IPEndPoint(IPAddress.Parse(address), 0));
                    await socket.ConnectAsync(context.DnsEndPoint, cancellationToken);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        )
        {
            BaseAddress = BaseAddress,
        };

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process?.Dispose();
        Directory.Delete(DataPath, recursive: true);
        if (_programCopyFolder is not null)
        {
            Directory.Delete(_programCopyFolder, recursive: true);
        }
    }

    /// <summary>Starts the process, which must not be running, without waiting until it is ready.</summary>
    public void StartProcess(string[] arguments)
    {
        var start = new ProcessStartInfo(
            Environment.ProcessPath is { } path && Path.GetFileNameWithoutExtension(path) == "dotnet" ? path : "dotnet"
        )
        {
            WorkingDirectory = DataPath,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // What a test sees must not depend on how busy this machine is. An earlier release would refuse the setting.
        if (_publishFolder is null)
        {
            start.Environment["Limits__SlowAfter"] = "01:00:00";
        }

        string[] all =
        [
            Path.Combine(ProgramFolder, "Actors.Api.dll"),
            "--urls",
            BaseAddress.ToString(),
            "--Data:Path",
            DataPath,
            .. _generatesToken ? (string[])[] : ["--Admin:Token", AdminToken],
            .. arguments,
        ];
        if (_launcher is [var launcher, .. var launcherArguments])
        {
            all = [.. launcherArguments, start.FileName, .. all];
            start.FileName = launcher;
        }

        foreach (var argument in all)
        {
            start.ArgumentList.Add(argument);
        }

        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => AppendOutput(line.Data);
        _process.ErrorDataReceived += (_, line) => AppendOutput(line.Data);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    private HttpClient Configure(HttpClient client, bool admin)
    {
        client.BaseAddress = BaseAddress;
        if (admin)
        {
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", AdminToken);
        }

        return client;
    }

    private async Task SignalAsync(string signal) =>
        await new Shell().RunAsync($"kill -{signal} {_process!.Id}", CancellationToken.None);

    private async Task WaitUntilReadyAsync(CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(s_startTimeout);
        using var client = CreateClient(admin: false);
        while (true)
        {
            try
            {
                using var response = await client.GetAsync(new Uri("/readyz", UriKind.Relative), timeout.Token);
                if (response.IsSuccessStatusCode)
                {
                    return;
                }
            }
            catch (HttpRequestException) when (_process is { HasExited: false })
            {
                // The process is not listening yet.
            }
            catch (HttpRequestException exception)
            {
                throw new InvalidOperationException(
                    $"The api ended with code {_process?.ExitCode} before it was ready. It printed:\n{Output}",
                    exception
                );
            }
            catch (OperationCanceledException exception)
            {
                throw new TimeoutException(
                    $"The api was not ready in {s_startTimeout}. It printed:\n{Output}",
                    exception
                );
            }

            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, timeout.Token);
        }
    }

    private void AppendOutput(string? line)
    {
        lock (_output)
        {
            _output.AppendLine(line);
        }
    }
}
