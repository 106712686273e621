using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Actors.SystemKit;

/// <summary>WebKitGTK's MiniBrowser, with its own display and profile, driven by the inspector protocol.</summary>
/// <remarks>WebDriver would not do, because its session ends with the network process, which tests kill.</remarks>
public sealed partial class WebKit : IAsyncDisposable
{
    /// <summary>A command that is sent to a page while it is replaced may never be answered.</summary>
    private static readonly TimeSpan s_navigationProbeTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Longer than the timeouts of the scripts, which give better messages.</summary>
    private static readonly TimeSpan s_commandTimeout = TimeSpan.FromMilliseconds(Phone.TimeoutMs + 10_000d);

    private readonly string _profileFolder = Directory.CreateTempSubdirectory("actors-webkit-").FullName;
    private readonly List<Process> _processes = [];
    private BrowserConnection? _connection;
    private int _browserProcessId;

    private WebKit() { }

    public static async Task<WebKit> StartAsync(CancellationToken cancellationToken)
    {
        Prerequisites.Require(Prerequisite.WebKit, Prerequisite.Display);
        var browser = new WebKit();
        try
        {
            var inspector = new Uri($"http://127.0.0.1:{LoopbackPorts.Allocate()}");
            browser.StartBrowser(await browser.StartDisplayAsync(cancellationToken), inspector);
            await browser.ConnectAsync(inspector, cancellationToken);
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    /// <summary>Opens a URL and waits until it has loaded.</summary>
    public async Task GoToAsync(Uri url, CancellationToken cancellationToken)
    {
        var address = JsonSerializer.Serialize(url.AbsoluteUri);
        await RunAsync($"self.isLeaving = true, setTimeout(() => location.assign({address}), 50)", s_commandTimeout);
        await Poll.UntilAsync(HasNewPageLoadedAsync, cancellationToken);
    }

    /// <summary>Evaluates a JavaScript expression whose value is a promise of a string.</summary>
    public async Task<string> EvaluateAsync(string expression)
    {
        var promise = await RunAsync(expression, s_commandTimeout);
        var parameters = new JsonObject { ["promiseObjectId"] = (string?)promise["objectId"] };
        var result = await SendAsync("Runtime.awaitPromise", parameters, s_commandTimeout);
        return (string)result["value"]!;
    }

    /// <summary>
    /// Kills this browser's network process, which also holds its storage. iOS does that to save memory.
    /// </summary>
    public async Task KillStorageProcessAsync(CancellationToken cancellationToken)
    {
        using var process = Process.GetProcessById(
            Directory
                .EnumerateDirectories("/proc")
                .Where(IsOwnNetworkProcess)
                .Select(folder => int.Parse(Path.GetFileName(folder), CultureInfo.InvariantCulture))
                .Single()
        );
        process.Kill();
        var processFolder = $"/proc/{process.Id}";
        await Poll.UntilAsync(() => !IsOwnNetworkProcess(processFolder), cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
        {
            await _connection.DisposeAsync();
        }

        // Stop the browser before its display. If it exited by itself, its children could no longer be found.
        foreach (var process in Enumerable.Reverse(_processes))
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        Directory.Delete(_profileFolder, recursive: true);
    }

    /// <summary>Starts an X server on a free display and returns the display's name.</summary>
    private async Task<string> StartDisplayAsync(CancellationToken cancellationToken)
    {
        // Without a lock file or a socket file, a killed server leaves nothing behind.
        var display = StartProcess(
            new ProcessStartInfo(
                "Xvfb",
                ["-displayfd", "1", "-screen", "0", "800x900x24", "-nolisten", "tcp", "-nolisten", "unix"]
            )
        );
        var number = await display.StandardOutput.ReadLineAsync(cancellationToken);
        return $":{number ?? throw new InvalidOperationException("Xvfb did not start.")}";
    }

    private void StartBrowser(string display, Uri inspector)
    {
        var program = Directory
            .EnumerateDirectories("/usr/lib")
            .Select(folder => Path.Combine(folder, "webkit2gtk-4.1", "MiniBrowser"))
            .First(File.Exists);
        var start = new ProcessStartInfo(
            program,
            ["--enable-developer-extras=true", "--enable-media-stream=true", "about:blank"]
        )
        {
            Environment =
            {
                ["DISPLAY"] = display,
                ["GDK_BACKEND"] = "x11",
                ["HOME"] = _profileFolder,
                ["XDG_CACHE_HOME"] = _profileFolder,
                ["XDG_CONFIG_HOME"] = _profileFolder,
                ["XDG_DATA_HOME"] = _profileFolder,
                ["LANGUAGE"] = "en",
                ["LC_ALL"] = "C.UTF-8",
                // Do not start a session bus, which would outlive the browser.
                ["DBUS_SESSION_BUS_ADDRESS"] = "disabled:",
                ["NO_AT_BRIDGE"] = "1",
                // Share GStreamer's list of plugins, which takes seconds to build.
                ["GST_REGISTRY"] = Path.Combine(AppContext.BaseDirectory, "gstreamer-registry.bin"),
                ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1",
                ["WEBKIT_INSPECTOR_HTTP_SERVER"] = inspector.Authority,
            },
        };
        var browser = StartProcess(start);
        browser.BeginOutputReadLine();
        _browserProcessId = browser.Id;
    }

    private Process StartProcess(ProcessStartInfo start)
    {
        start.UseShellExecute = false;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        var process = Process.Start(start)!;
        _processes.Add(process);
        process.BeginErrorReadLine();
        return process;
    }

    private async Task ConnectAsync(Uri inspector, CancellationToken cancellationToken)
    {
        using var client = new HttpClient();
        var socketPath = "";
        async Task<bool> IsPageListedAsync()
        {
            try
            {
                socketPath = SocketPathPattern().Match(await client.GetStringAsync(inspector, cancellationToken)).Value;
                return socketPath.Length > 0;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        }

        await Poll.UntilAsync(IsPageListedAsync, cancellationToken);
        var target = new WebKitTarget();
        var address = new Uri($"ws://{inspector.Authority}{socketPath}");
        _connection = await BrowserConnection.OpenAsync(address, target, cancellationToken);
        await Poll.UntilAsync(() => target.IsKnown, cancellationToken);
    }

    private async Task<bool> HasNewPageLoadedAsync()
    {
        try
        {
            var result = await RunAsync(
                "!self.isLeaving && location.protocol !== 'about:' && document.readyState === 'complete'",
                s_navigationProbeTimeout
            );
            return (bool?)result["value"] is true;
        }
        catch (Exception exception) when (exception is TimeoutException or InvalidOperationException)
        {
            return false;
        }
    }

    private Task<JsonNode> RunAsync(string expression, TimeSpan timeout) =>
        SendAsync("Runtime.evaluate", new JsonObject { ["expression"] = expression }, timeout);

    private async Task<JsonNode> SendAsync(string method, JsonObject parameters, TimeSpan timeout)
    {
        var response = await _connection!.SendCommandAsync(method, parameters).WaitAsync(timeout, TimeProvider.System);
        var result = response["result"]!;
        return (bool?)response["wasThrown"] is true
            ? throw new InvalidOperationException($"{result["description"]} in {parameters["expression"]}")
            : result;
    }

    /// <param name="folder">A folder in <c>/proc</c>.</param>
    private bool IsOwnNetworkProcess(string folder)
    {
        try
        {
            // The fields are the ID, the name (at most 15 characters), the state (Z if dead) and the parent's ID.
            var fields = File.ReadAllText(Path.Combine(folder, "stat")).Split(' ');
            return fields is [_, "(WebKitNetworkPr)", not "Z", var parent, ..]
                && parent == _browserProcessId.ToString(CultureInfo.InvariantCulture);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The folder is not a process, or the process has ended.
            return false;
        }
    }

    [GeneratedRegex(@"/socket/\d+/\d+/WebPage", RegexOptions.NonBacktracking)]
    private static partial Regex SocketPathPattern();
}
