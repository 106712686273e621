using Microsoft.Playwright;

namespace Actors.SystemKit;

/// <summary>A phone at a door: Chromium, 360 pixels wide, whose camera plays a film.</summary>
public sealed class Phone : IAsyncDisposable
{
    /// <summary>How long a test waits for what it does on a page and what it expects of one: a busy machine is no failure.</summary>
    public static readonly float PatienceMs =
        1_000 * float.Parse(Environment.GetEnvironmentVariable("ACTORS_PATIENCE") ?? "120");

    /// <summary>A function for the page: types a text as a plugged-in scanner does, faster than any person.</summary>
    public const string TypeAsScanner = """
        typed => {
          // as the system stamps real ones, however slow this loop is
          [...typed, 'Enter'].forEach((key, i) => {
            const stroke = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
            Object.defineProperty(stroke, 'timeStamp', { value: 1_000 + i });
            document.activeElement?.dispatchEvent(stroke);
          });
        }
        """;

    /// <summary>
    /// The address bar's hidden pages and a spare renderer cost each start a second of a processor. The argument replaces Playwright's
    /// own, whose features are in the second line.
    /// </summary>
    private const string UnusedFeatures =
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,SpareRendererForSitePerProcess,"
        + "AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,HttpsUpgrades,MediaRouter,PaintHolding,Translate,OptimizationHints,AimEnabled";

    /// <summary>The full browser reads the first switch, the headless shell the second.</summary>
    internal static readonly string[] NoLocalNetwork =
    [
        "--webrtc-ip-handling-policy=disable_non_proxied_udp",
        "--force-webrtc-ip-handling-policy=disable_non_proxied_udp",
    ];

    private static readonly Lock s_lock = new();
    private static Task<IPlaywright>? s_driver;

    private readonly string _profile = Directory.CreateTempSubdirectory("actors-phone-").FullName;
    private readonly IPlaywright _playwright;
    private readonly WifiHost? _host;
    private IBrowserContext? _browser;
    private bool _hasProfile;

    private Phone(IPlaywright playwright, string film, WifiHost? host)
    {
        _playwright = playwright;
        _host = host;
        FilmPath = Path.Combine(_profile, film);
    }

    /// <summary>The installed browser.</summary>
    public static string ChromiumPath => Environment.GetEnvironmentVariable("CHROMIUM") ?? "/usr/bin/chromium";

    /// <summary>Chromium without its user interface, which starts in a fraction of the time.</summary>
    public static string HeadlessShellPath =>
        Environment.GetEnvironmentVariable("CHROMIUM") ?? "/usr/bin/chromium-headless-shell";

    /// <summary>Whether to run a full browser of its own, for site settings, notifications or a private clipboard.</summary>
    public bool UsesFullBrowser { get; set; }

    /// <summary>The browser while it is open.</summary>
    public IBrowserContext Browser =>
        _browser ?? throw new InvalidOperationException("The browser was not opened yet.");

    /// <summary>The page that is open.</summary>
    public IPage Page { get; private set; } = null!;

    /// <summary>What the page's console and network had to say, for the message of a failed test.</summary>
    public ConcurrentQueue<string> Diary { get; } = new();

    /// <summary>Where the film lies that the camera plays; the ending names its format (.y4m or .mjpeg).</summary>
    public string FilmPath { get; }

    /// <param name="host">Its place in a Wi-Fi. Without one it cannot reach other phones, as in a mobile network.</param>
    public static async Task<Phone> CreateAsync(string film = "film.y4m", WifiHost? host = null)
    {
        RequireChromium();
        Assertions.SetDefaultExpectTimeout(PatienceMs);
        return new(await GetDriverAsync(), film, host);
    }

    /// <summary>Skips the test unless Chromium is installed or the variable CHROMIUM names one.</summary>
    public static void RequireChromium()
    {
        if (Environment.GetEnvironmentVariable("CHROMIUM") is null)
        {
            Prerequisites.Require(Prerequisite.Browser);
        }
    }

    /// <summary>One driver for all browsers; it closes them when this process ends.</summary>
    public static Task<IPlaywright> GetDriverAsync()
    {
        lock (s_lock)
        {
            return s_driver ??= Playwright.CreateAsync();
        }
    }

    /// <summary>Chooses "Don't allow sites to save data on your device" in the browser's settings, before it is opened.</summary>
    public Task BlockSiteDataAsync()
    {
        UsesFullBrowser = true;
        return File.WriteAllTextAsync(
            Path.Combine(
                Directory.CreateDirectory(Path.Combine(_profile, "chromium", "Default")).FullName,
                "Preferences"
            ),
            """{"profile":{"default_content_setting_values":{"cookies":2}}}"""
        );
    }

    /// <summary>Opens the browser. One with a profile of its own still has what was stored before.</summary>
    /// <param name="locale">The language of its owner.</param>
    /// <param name="cameras">How many cameras it has; one plays the film, several a picture of the browser's own.</param>
    /// <remarks>Cameras and networks are set per process. A phone that needs neither is a context of <see cref="SharedBrowser"/>.</remarks>
    public async Task OpenAsync(string locale = "fr-FR", int cameras = 1)
    {
        var viewport = new ViewportSize { Width = 360, Height = 740 };
        _hasProfile = cameras > 0 || _host is not null || UsesFullBrowser;
        if (_hasProfile)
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

        Browser.SetDefaultTimeout(PatienceMs);
        Browser.Console += (_, message) => Diary.Enqueue($"{message.Type}: {message.Text}");
        Browser.WebError += (_, error) => Diary.Enqueue($"error: {error.Error}");
        Browser.RequestFailed += (_, request) => Diary.Enqueue($"failed: {request.Url} {request.Failure}");
        Page = Browser.Pages.Count > 0 ? Browser.Pages[0] : await Browser.NewPageAsync();
    }

    /// <summary>Keeps a picture of the screen in the folder ACTORS_PICTURES, when there is one.</summary>
    public Task PictureAsync(string name)
    {
        var folder = Environment.GetEnvironmentVariable("ACTORS_PICTURES");
        return folder is null
            ? Task.CompletedTask
            : Page.ScreenshotAsync(new() { Path = Path.Combine(folder, name + ".png") });
    }

    /// <summary>Closes the browser; the phone keeps its storage.</summary>
    public Task CloseAsync() =>
        _hasProfile
            ? Browser.CloseAsync()
            : throw new InvalidOperationException("A context of the shared browser would lose its storage.");

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            // one that could not be started says so itself
            await _browser.CloseAsync();
        }

        Directory.Delete(_profile, recursive: true);
    }

    /// <summary>The command line of a browser that has this many cameras.</summary>
    internal static string[] ArgumentsFor(int cameras) =>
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
            UnusedFeatures,
            $"--use-fake-device-for-media-stream=device-count={cameras},fps=5",
        ];

    private async Task<IBrowserContext> LaunchAsync(string locale, int cameras, ViewportSize viewport)
    {
        // a film makes one camera of however many
        string[] film = cameras == 1 ? [$"--use-file-for-fake-video-capture={FilmPath}"] : [];
        var network = _host is null ? NoLocalNetwork : [];
        var program = UsesFullBrowser ? ChromiumPath : HeadlessShellPath;
        return await _playwright.Chromium.LaunchPersistentContextAsync(
            Path.Combine(_profile, "chromium"),
            new()
            {
                ExecutablePath = _host is null ? program : await _host.WrapAsync(program),
                Headless = true,
                Timeout = PatienceMs,
                ViewportSize = viewport,
                HasTouch = true,
                Locale = locale,
                Permissions = cameras > 0 ? ["camera"] : [],
                Args = [.. ArgumentsFor(cameras), .. film, .. network],
            }
        );
    }
}
