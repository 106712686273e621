using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Actors.SystemKit;

/// <summary>Debian's Firefox, headless and with its own profile, controlled over WebDriver BiDi.</summary>
/// <remarks>
/// Push tests use Firefox because its push service is configurable. Chromium's is hard-coded and needs the internet.
/// </remarks>
public sealed partial class Firefox : IAsyncDisposable
{
    private const string CommonSettings = """
        user_pref("remote.active-protocols", 1);
        user_pref("intl.accept_languages", "en-GB");
        """;

    /// <summary>
    /// Preferences that save CPU time by disabling spare processes, built-in pages and background services.
    /// </summary>
    private const string LowCpuSettings = """
        user_pref("dom.ipc.processPrelaunch.enabled", false);
        user_pref("fission.autostart", false);
        user_pref("dom.ipc.processCount", 1);
        user_pref("browser.tabs.remote.separatePrivilegedContentProcess", false);
        user_pref("extensions.webextensions.remote", false);
        user_pref("browser.startup.page", 0);
        user_pref("browser.startup.homepage_override.mstone", "ignore");
        user_pref("browser.aboutwelcome.enabled", false);
        user_pref("browser.newtabpage.enabled", false);
        user_pref("browser.newtab.preload", false);
        user_pref("browser.pagethumbnails.capturing_disabled", true);
        user_pref("browser.translations.enable", false);
        user_pref("places.history.enabled", false);
        user_pref("app.normandy.enabled", false);
        user_pref("layout.frame_rate", 10);
        user_pref("ui.prefersReducedMotion", 1);
        """;

    private const string CameraSettings = """
        user_pref("media.navigator.video.default_fps", 5);
        user_pref("media.navigator.streams.fake", true);
        user_pref("media.navigator.permission.disabled", true);
        user_pref("permissions.default.camera", 1);
        """;

    private static readonly TimeSpan s_waitTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);

    private readonly string _profileFolder = Directory.CreateTempSubdirectory("actors-firefox-").FullName;
    private readonly Process _process;
    private BrowserConnection _connection = null!;
    private string _tabContextId = "";

    private Firefox(string program, int port, string settings)
    {
        File.WriteAllText(Path.Combine(_profileFolder, "user.js"), $"{CommonSettings}\n{LowCpuSettings}\n{settings}");
        _process = Process.Start(
            new ProcessStartInfo(
                program,
                [
                    "--headless",
                    "--no-remote",
                    "--remote-allow-system-access",
                    $"--remote-debugging-port={port}",
                    "--profile",
                    _profileFolder,
                ]
            )
            {
                UseShellExecute = false,
                RedirectStandardError = true,
                RedirectStandardOutput = true,
            }
        )!;
        _process.OutputDataReceived += static (_, _) => { };
        _process.BeginOutputReadLine();
    }

    /// <summary>The path of the Firefox executable.</summary>
    public static string ProgramPath => Environment.GetEnvironmentVariable("FIREFOX") ?? "/usr/bin/firefox-esr";

    /// <summary>Starts Firefox without a camera or a push service.</summary>
    public static Task<Firefox> StartAsync(CancellationToken cancellationToken)
    {
        RequireInstalled();
        return ConnectAsync(new Firefox(ProgramPath, port: 0, settings: ""), cancellationToken);
    }

    /// <summary>Starts Firefox, configured to use a fake Web Push service that runs on this machine.</summary>
    /// <param name="pushPort">The push service's port on 127.0.0.1.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public static Task<Firefox> StartAsync(int pushPort, CancellationToken cancellationToken)
    {
        RequireInstalled();
        return ConnectAsync(new Firefox(ProgramPath, port: 0, BuildPushSettings(pushPort)), cancellationToken);
    }

    /// <summary>
    /// Skips the test unless Firefox is installed or the FIREFOX environment variable holds its path.
    /// </summary>
    public static void RequireInstalled()
    {
        if (Environment.GetEnvironmentVariable("FIREFOX") is null)
        {
            Prerequisites.Require(Prerequisite.Firefox);
        }
    }

    /// <summary>Starts Firefox as a phone on a Wi-Fi network, with camera access granted.</summary>
    public static async Task<Firefox> StartOnWifiAsync(WifiHost host)
    {
        RequireInstalled();
        var port = LoopbackPorts.Allocate();
        await host.ExposePortAsync(port);
        var firefox = await ConnectAsync(
            new Firefox(await host.CreateLauncherAsync(ProgramPath), port, CameraSettings),
            CancellationToken.None
        );
        await firefox._connection.SendCommandAsync(
            "browsingContext.setViewport",
            new JsonObject
            {
                ["context"] = firefox._tabContextId,
                ["viewport"] = new JsonObject { ["width"] = 360, ["height"] = 740 },
            }
        );
        return firefox;
    }

    private static async Task<Firefox> ConnectAsync(Firefox firefox, CancellationToken cancellationToken)
    {
        try
        {
            var address = new TaskCompletionSource<string>();
            firefox._process.ErrorDataReceived += (_, line) =>
            {
                if (ListeningLinePattern().Match(line.Data ?? "") is { Success: true } found)
                {
                    address.TrySetResult(found.Groups["address"].Value);
                }
            };
            firefox._process.BeginErrorReadLine();
            firefox._connection = await BrowserConnection.OpenAsync(
                new Uri(await address.Task.WaitAsync(s_waitTimeout, cancellationToken) + "/session"),
                target: null,
                cancellationToken
            );
            await firefox._connection.SendCommandAsync(
                "session.new",
                new JsonObject { ["capabilities"] = new JsonObject() }
            );
            firefox._tabContextId = (string)
                (await firefox._connection.SendCommandAsync("browsingContext.getTree", []))["contexts"]![0]![
                    "context"
                ]!;
            return firefox;
        }
        catch
        {
            await firefox.DisposeAsync();
            throw;
        }
    }

    /// <summary>Grants an origin permission to show notifications.</summary>
    public Task AllowNotificationsAsync(string origin) =>
        _connection.SendCommandAsync(
            "permissions.setPermission",
            new JsonObject
            {
                ["descriptor"] = new JsonObject { ["name"] = "notifications" },
                ["state"] = "granted",
                ["origin"] = origin,
            }
        );

    /// <summary>Opens a URL in the first tab.</summary>
    public Task GoToAsync(string url) =>
        _connection.SendCommandAsync(
            "browsingContext.navigate",
            new JsonObject
            {
                ["context"] = _tabContextId,
                ["url"] = url,
                ["wait"] = "complete",
            }
        );

    /// <summary>Returns the URLs of all tabs.</summary>
    public async Task<IReadOnlyList<string>> GetTabUrlsAsync() =>
        [
            .. (await _connection.SendCommandAsync("browsingContext.getTree", []))["contexts"]!
                .AsArray()
                .Select(context => (string)context!["url"]!),
        ];

    /// <summary>
    /// Evaluates a JavaScript expression in the page as if a user gesture had triggered it. Awaits the result and
    /// returns it as a string.
    /// </summary>
    public Task<string?> EvaluateAsync(string expression) => EvaluateAsync(_tabContextId, expression);

    /// <summary>Waits until the first element that matches a selector is visible, then clicks it.</summary>
    public Task ClickAsync(string selector) =>
        WaitForValueAsync(
            $"(() => {{ const found = document.querySelector('{selector}'); "
                + "if (!found || !found.checkVisibility()) return 'no'; found.click(); return 'yes'; })()",
            "yes"
        );

    /// <summary>Waits until a JavaScript expression evaluates to the expected string.</summary>
    public async Task WaitForValueAsync(string expression, string expected)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        while (await EvaluateAsync(expression) is var found && found != expected)
        {
            if (TimeProvider.System.GetElapsedTime(startedAt) > s_waitTimeout)
            {
                var seconds = s_waitTimeout.TotalSeconds.ToString(CultureInfo.InvariantCulture);
                throw new TimeoutException($"Expected '{expected}' but got '{found}' after {seconds} s: {expression}");
            }

            await Task.Delay(s_pollInterval, TimeProvider.System);
        }
    }

    /// <summary>Returns the visible notifications, each as "title|text".</summary>
    public async Task<IReadOnlyList<string>> GetNotificationsAsync() =>
        (
            await EvaluatePrivilegedAsync(
                "[...Services.wm.getEnumerator('alert:alert')]"
                    + ".map((shown) => `${shown.arguments[1]}|${shown.arguments[2]}`).join('\\n')"
            )
        ).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Clicks a notification.</summary>
    /// <param name="title">The notification's title.</param>
    /// <param name="action">The action button to press, or null to click the notification itself.</param>
    public async Task ClickNotificationAsync(string title, string? action = null)
    {
        // Firefox shows no action buttons in notifications on Linux. Instead of clicking one, raise the event that the
        // click would raise.
        var press = action is null
            ? "shown.onAlertClick()"
            : "shown.arguments[10].observe({ QueryInterface: ChromeUtils.generateQI(['nsIAlertAction']), "
                + $"action: '{action}', title: '', iconURL: '' }}, 'alertclickcallback', shown.arguments[4])";
        var response = await EvaluatePrivilegedAsync(
            "(() => { const shown = [...Services.wm.getEnumerator('alert:alert')]"
                + $".find((one) => one.arguments[1] === '{title}'); "
                + $"if (!shown) return 'none'; {press}; return 'clicked'; }})()"
        );
        if (response != "clicked")
        {
            throw new InvalidOperationException($"There is no notification '{title}'.");
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_connection is { } connection)
        {
            await connection.DisposeAsync();
        }

        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        Directory.Delete(_profileFolder, recursive: true);
    }

    private static string BuildPushSettings(int pushPort) =>
        $"""
            user_pref("dom.push.serverURL", "ws://127.0.0.1:{pushPort.ToString(CultureInfo.InvariantCulture)}/");
            user_pref("dom.push.testing.allowInsecureServerURL", true);
            user_pref("dom.push.connection.enabled", true);
            user_pref("dom.push.retryBaseInterval", 500);
            user_pref("alerts.useSystemBackend", false);
            user_pref("dom.webnotifications.actions.enabled", true);
            user_pref("dom.disable_open_during_load", false);
            """;

    private async Task<string?> EvaluateAsync(string context, string expression)
    {
        var response = await _connection.SendCommandAsync(
            "script.evaluate",
            new JsonObject
            {
                ["expression"] = expression,
                ["target"] = new JsonObject { ["context"] = context },
                ["awaitPromise"] = true,
                ["userActivation"] = true,
            }
        );
        if (response["exceptionDetails"] is { } details)
        {
            throw new InvalidOperationException($"{details["text"]} in {expression}");
        }

        return response["result"]!["value"]?.ToString();
    }

    /// <summary>Evaluates a JavaScript expression in the browser's privileged (chrome) window.</summary>
    private async Task<string> EvaluatePrivilegedAsync(string expression)
    {
        var windows = (
            await _connection.SendCommandAsync("browsingContext.getTree", new JsonObject { ["moz:scope"] = "chrome" })
        )["contexts"]!.AsArray();
        var window = windows.First(context =>
            ((string)context!["url"]!).EndsWith("browser.xhtml", StringComparison.Ordinal)
        )!;
        return await EvaluateAsync((string)window["context"]!, expression) ?? "";
    }

    [GeneratedRegex(
        @"WebDriver BiDi listening on (?<address>ws://\S+)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    )]
    private static partial Regex ListeningLinePattern();
}
