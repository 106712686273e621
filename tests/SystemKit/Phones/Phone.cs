using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Actors.SystemKit;

/// <summary>A simulated phone: Chromium, 360 pixels wide, with a fake camera that plays a video file.</summary>
public sealed class Phone : IAsyncDisposable
{
    /// <summary>
    /// The timeout for page actions and expectations, in milliseconds. It is long so that a busy machine does not fail
    /// tests.
    /// </summary>
    public static readonly float TimeoutMs =
        1_000 * float.Parse(Environment.GetEnvironmentVariable("ACTORS_PATIENCE") ?? "120");

    /// <summary>
    /// A JavaScript function that types text as a handheld barcode scanner does, faster than a person can.
    /// </summary>
    public const string TypeAsScannerScript = """
        typed => {
          // The stamps are a scanner's, however slow this loop is. They lie before the page was opened, so that a real
          // Enter is never taken for the scanner's second line break.
          [...typed, 'Enter'].forEach((key, i) => {
            const stroke = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
            Object.defineProperty(stroke, 'timeStamp', { value: i - 100_000 });
            document.activeElement?.dispatchEvent(stroke);
          });
        }
        """;

    /// <summary>
    /// Disables Chromium's spare renderer process and address bar popups, which cost a second of CPU time per start.
    /// Playwright passes its own <c>--disable-features</c>, which this argument overrides. The list therefore repeats
    /// Playwright's entries, from AvoidUnnecessaryBeforeUnloadCheckSync onwards.
    /// </summary>
    private const string DisableFeaturesArgument =
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,SpareRendererForSitePerProcess,"
        + "AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,HttpsUpgrades,MediaRouter,"
        + "PaintHolding,Translate,OptimizationHints,AimEnabled";

    /// <summary>
    /// Arguments that keep WebRTC off the local network. The first is for the full browser, and the second for the
    /// headless shell.
    /// </summary>
    internal static readonly string[] NoLocalNetworkArguments =
    [
        "--webrtc-ip-handling-policy=disable_non_proxied_udp",
        "--force-webrtc-ip-handling-policy=disable_non_proxied_udp",
    ];

    private static readonly Lock s_lock = new();
    private static Task<IPlaywright>? s_playwright;

    private readonly string _profileFolder = Directory.CreateTempSubdirectory("actors-phone-").FullName;
    private readonly IPlaywright _playwright;
    private readonly WifiHost? _host;
    private IBrowserContext? _browser;
    private bool _hasOwnBrowserProcess;
    private Dictionary<string, string>? _environment;

    private Phone(IPlaywright playwright, string film, WifiHost? host)
    {
        _playwright = playwright;
        _host = host;
        VideoPath = Path.Combine(_profileFolder, film);
    }

    /// <summary>The path of the full Chromium browser.</summary>
    public static string ChromiumPath => Environment.GetEnvironmentVariable("CHROMIUM") ?? "/usr/bin/chromium";

    /// <summary>The path of Chromium's headless shell, which starts much faster than the full browser.</summary>
    public static string HeadlessShellPath =>
        Environment.GetEnvironmentVariable("CHROMIUM") ?? "/usr/bin/chromium-headless-shell";

    /// <summary>
    /// Whether the phone runs its own process of the full Chromium browser, instead of the headless shell. Tests need
    /// this for site settings, notifications or a private clipboard.
    /// </summary>
    public bool UsesFullBrowser { get; set; }

    /// <summary>The browser while it is open.</summary>
    public IBrowserContext Browser =>
        _browser ?? throw new InvalidOperationException("The browser was not opened yet.");

    /// <summary>The page that is open.</summary>
    public IPage Page { get; private set; } = null!;

    /// <summary>
    /// The browser's console messages, page errors and failed requests. A failing test includes them in its message.
    /// </summary>
    public ConcurrentQueue<string> BrowserLog { get; } = new();

    /// <summary>
    /// The path of the video that the camera plays. Its extension (.y4m or .mjpeg) selects the format.
    /// </summary>
    public string VideoPath { get; }

    /// <summary>Creates a phone without opening its browser.</summary>
    /// <param name="host">
    /// The phone's connection to a simulated Wi-Fi network. If null, the phone cannot connect to other phones.
    /// </param>
    public static async Task<Phone> CreateAsync(string videoFileName = "film.y4m", WifiHost? host = null)
    {
        RequireChromium();
        Assertions.SetDefaultExpectTimeout(TimeoutMs);
        return new(await GetPlaywrightAsync(), videoFileName, host);
    }

    /// <summary>
    /// Skips the test unless Chromium is installed or the CHROMIUM environment variable holds its path.
    /// </summary>
    public static void RequireChromium()
    {
        if (Environment.GetEnvironmentVariable("CHROMIUM") is null)
        {
            Prerequisites.Require(Prerequisite.Browser);
        }
    }

    /// <summary>
    /// Returns the shared Playwright driver. The driver closes all its browsers when the test process exits.
    /// </summary>
    public static Task<IPlaywright> GetPlaywrightAsync()
    {
        lock (s_lock)
        {
            return s_playwright ??= Playwright.CreateAsync();
        }
    }

    /// <summary>
    /// Turns on "Don't allow sites to save data on your device". Call this before opening the browser.
    /// </summary>
    public Task BlockSiteDataAsync()
    {
        UsesFullBrowser = true;
        return File.WriteAllTextAsync(
            Path.Combine(
                Directory.CreateDirectory(Path.Combine(_profileFolder, "chromium", "Default")).FullName,
                "Preferences"
            ),
            """{"profile":{"default_content_setting_values":{"cookies":2}}}"""
        );
    }

    /// <summary>Installs a certificate authority on this phone, for the next start of its browser.</summary>
    public async Task TrustAuthorityAsync(byte[] certificate)
    {
        var store = Directory.CreateDirectory(Path.Combine(_profileFolder, ".pki", "nssdb")).FullName;
        await File.WriteAllBytesAsync(Path.Combine(store, "ca.crt"), certificate);
        await new Shell().RunAsync(
            $"""
            certutil -d sql:{store} -N --empty-password
            certutil -d sql:{store} -A -n authority -t C,, -i {store}/ca.crt
            """,
            CancellationToken.None
        );
        _environment = new(StringComparer.Ordinal)
        {
            ["HOME"] = _profileFolder,
            ["PATH"] = Environment.GetEnvironmentVariable("PATH")!,
        };
    }

    /// <summary>
    /// Opens the browser. A phone that has its own browser process keeps the data that it stored before it was closed.
    /// </summary>
    /// <param name="locale">The browser's locale.</param>
    /// <param name="cameras">
    /// The number of cameras. With one camera, it plays the video file. With more, each shows Chromium's test pattern.
    /// </param>
    /// <remarks>
    /// A phone with a camera or a Wi-Fi host needs its own browser process. Other phones run as browser contexts in
    /// <see cref="SharedBrowser"/>, unless <see cref="UsesFullBrowser"/> is set.
    /// </remarks>
    public async Task OpenAsync(string locale = "fr-FR", int cameras = 1)
    {
        var viewport = new ViewportSize { Width = 360, Height = 740 };
        _hasOwnBrowserProcess = cameras > 0 || _host is not null || UsesFullBrowser;
        if (_hasOwnBrowserProcess)
        {
            _browser = await LaunchAsync(locale, cameras, viewport);
        }
        else
        {
            _browser = await SharedBrowser.NewContextAsync(
                new()
                {
                    ViewportSize = viewport,
                    HasTouch = true,
                    Locale = locale,
                }
            );
        }

        Browser.SetDefaultTimeout(TimeoutMs);
        Browser.Console += (_, message) => BrowserLog.Enqueue($"{message.Type}: {message.Text}");
        Browser.WebError += (_, error) => BrowserLog.Enqueue($"error: {error.Error}");
        Browser.RequestFailed += (_, request) => BrowserLog.Enqueue($"failed: {request.Url} {request.Failure}");
        Page = Browser.Pages.Count > 0 ? Browser.Pages[0] : await Browser.NewPageAsync();
    }

    /// <summary>Saves a screenshot in the folder named by ACTORS_PICTURES, if that variable is set.</summary>
    public Task SaveScreenshotAsync(string name)
    {
        var folder = Environment.GetEnvironmentVariable("ACTORS_PICTURES");
        return folder is null
            ? Task.CompletedTask
            : Page.ScreenshotAsync(new() { Path = Path.Combine(folder, name + ".png") });
    }

    /// <summary>Closes the browser; the phone keeps its storage.</summary>
    public Task CloseAsync() =>
        _hasOwnBrowserProcess
            ? Browser.CloseAsync()
            : throw new InvalidOperationException("A context of the shared browser would lose its storage.");

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            // A browser that failed to start is null and needs no closing.
            await _browser.CloseAsync();
        }

        Directory.Delete(_profileFolder, recursive: true);
    }

    /// <summary>Returns the command-line arguments for a browser with the given number of cameras.</summary>
    internal static string[] GetChromiumArguments(int cameras) =>
        [
            "--no-sandbox",
            "--disable-gpu",
            "--disable-software-rasterizer",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--use-fake-ui-for-media-stream",
            DisableFeaturesArgument,
            $"--use-fake-device-for-media-stream=device-count={cameras},fps=5",
        ];

    private async Task<IBrowserContext> LaunchAsync(string locale, int cameras, ViewportSize viewport)
    {
        // With a video file, Chromium exposes only one camera, whatever the device count.
        string[] film = cameras == 1 ? [$"--use-file-for-fake-video-capture={VideoPath}"] : [];
        var network = _host is null ? NoLocalNetworkArguments : [];
        var program = UsesFullBrowser ? ChromiumPath : HeadlessShellPath;
        return await _playwright.Chromium.LaunchPersistentContextAsync(
            Path.Combine(_profileFolder, "chromium"),
            new()
            {
                ExecutablePath = _host is null ? program : await _host.CreateLauncherAsync(program),
                Env = _environment,
                Headless = true,
                Timeout = TimeoutMs,
                ViewportSize = viewport,
                HasTouch = true,
                Locale = locale,
                Permissions = cameras > 0 ? ["camera"] : [],
                Args = [.. GetChromiumArguments(cameras), .. film, .. network],
            }
        );
    }
}
