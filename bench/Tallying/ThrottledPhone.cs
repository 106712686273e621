using System.Net;
using Microsoft.Playwright;

namespace Actors.Bench.Tallying;

/// <summary>
/// A scanner page in its own Chromium, with the page's thread slowed four times. The camera is off, and codes are typed
/// as by a hand scanner. Its traffic passes through a relay, which counts it and can interrupt it.
/// </summary>
internal sealed class ThrottledPhone : IAsyncDisposable
{
    private const int CpuThrottlingRate = 4;

    private readonly Phone _phone;
    private readonly TcpRelay _relay;
    private readonly string _url;

    private ThrottledPhone(Phone phone, Uri readerUrl)
    {
        _phone = phone;
        _relay = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, readerUrl.Port));
        _url = new UriBuilder(readerUrl) { Port = _relay.Endpoint.Port }.ToString();
    }

    private IPage Page => _phone.Page;

    public static async Task<ThrottledPhone> CreateAsync(StadiumCampaign stadium) =>
        new(await Phone.CreateAsync(), await stadium.AddReaderAsync());

    /// <summary>Opens the link, and describes the wait until the phone is ready. Returns null on timeout.</summary>
    public async Task<string?> MeasureOpeningAsync()
    {
        await StartBrowserAsync();
        var requestCount = 0;
        _phone.Browser.Request += (_, request) =>
        {
            if (request.Url.Contains("/pointage/", StringComparison.Ordinal))
            {
                Interlocked.Increment(ref requestCount);
            }
        };
        await Page.GotoAsync(_url);
        try
        {
            var milliseconds = await EvaluateAsync<double>("() => stadium.waitUntilReady()");
            return $"{milliseconds / 1_000:0.0} s, {_relay.BytesForwarded / 1e6:0.0} MB, {requestCount} API requests";
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    /// <summary>Restarts the browser without a network. The answer's time counts from the navigation.</summary>
    public async Task<TimedAnswer> ReopenOfflineAndScanAsync(string code)
    {
        await _phone.CloseAsync();
        await StartBrowserAsync();
        await SetOfflineAsync(isOffline: true);
        await Page.GotoAsync(_url, new() { WaitUntil = WaitUntilState.Commit });
        return ParseAnswer(await EvaluateAsync<string>("code => stadium.scanOnceOpen(code)", code))!;
    }

    public Task SetOfflineAsync(bool isOffline)
    {
        if (isOffline)
        {
            _relay.RefuseConnections();
        }
        else
        {
            _relay.RestoreTraffic();
        }

        return _phone.Browser.SetOfflineAsync(isOffline);
    }

    /// <summary>Scans a code while the condition holds. Returns null if the catch-up has already ended.</summary>
    public async Task<TimedAnswer?> ScanAsync(string code, ScanCondition condition) =>
        ParseAnswer(
            await EvaluateAsync<string>(
                "({ code, condition }) => stadium.scan(code, condition)",
                new { code, condition = condition.ToString() }
            )
        );

    /// <summary>Returns the milliseconds from each key until its results are painted.</summary>
    public Task<double[]> TypeInSearchAsync(string text) => EvaluateAsync<double[]>("text => stadium.type(text)", text);

    public Task<string> ReadSearchResultsAsync() => Page.Locator("#search-results").InnerTextAsync();

    /// <summary>The page of a baseline may have no roll.</summary>
    public async Task<bool> HasRollAsync() => await Page.Locator("#open-roll").CountAsync() > 0;

    /// <summary>Returns the milliseconds until the roll's names are painted.</summary>
    public Task<double> OpenRollAsync() => EvaluateAsync<double>("() => stadium.openRoll()");

    /// <summary>Returns the sum of the present and the missing attendees.</summary>
    public async Task<int> CountRollAsync()
    {
        var labels = await Page.Locator("#roll-missing, #roll-present").AllInnerTextsAsync();
        return labels.Sum(label =>
            int.Parse(string.Concat(label.Where(char.IsAsciiDigit)), CultureInfo.InvariantCulture)
        );
    }

    public async Task ReloadAsync()
    {
        await Page.ReloadAsync();
        await WaitUntilIdleAsync();
    }

    public Task TapAsync(string id) => Page.Locator($"#{id}").ClickAsync();

    public Task WaitUntilIdleAsync() => EvaluateAsync<double>("() => stadium.waitUntilIdle()");

    /// <summary>Makes the page download a new snapshot, and returns when the download has begun.</summary>
    public async Task StartSnapshotAsync()
    {
        // A page downloads at most one snapshot per minute, unless it is reloaded.
        await ReloadAsync();
        await EvaluateAsync<double>("() => stadium.startSnapshot()");
    }

    public async ValueTask DisposeAsync()
    {
        await _phone.DisposeAsync();
        _relay.Dispose();
    }

    private static TimedAnswer? ParseAnswer(string json) =>
        JsonSerializer.Deserialize<TimedAnswer>(json, JsonSerializerOptions.Web);

    private Task<T> EvaluateAsync<T>(string function, object? argument = null) =>
        Page.EvaluateAsync<T>(function, argument).WaitAsync(StadiumResults.Timeout, TimeProvider.System);

    private async Task StartBrowserAsync()
    {
        // A phone with cameras has its own browser process, which stores data on disk. Two cameras need no video file.
        await _phone.OpenAsync("en-GB", cameras: 2);
        await _phone.Browser.ClearPermissionsAsync();
        await Page.AddInitScriptAsync(StadiumScripts.Probe);
        var devTools = await _phone.Browser.NewCDPSessionAsync(Page);
        await devTools.SendAsync("Emulation.setCPUThrottlingRate", new() { ["rate"] = CpuThrottlingRate });
    }
}

/// <summary>A scan's answer, and the time until it was painted.</summary>
/// <param name="IsLocal">Whether the phone answered without the API.</param>
internal sealed record TimedAnswer(string Tone, bool IsLocal, double Milliseconds);
