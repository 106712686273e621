using System.Net;
using Microsoft.Playwright;

namespace Actors.Bench.Gossip;

/// <summary>
/// Measures how quickly a conflict (the same ticket admitted twice) is shown. Two offline reader pages in Chromium
/// admit the same person, then reconnect one after the other. The time is measured from the second reconnection.
/// </summary>
internal static class DoubleEntry
{
    private const int Rounds = 30;

    public static async Task RunAsync()
    {
        await using var api = await ApiProcess.StartAsync(CancellationToken.None);
        using var door = await CampaignClient.CreateAsync(api, "bench", CancellationToken.None);
        await using var north = await DisconnectableReaderPage.OpenAsync(
            api,
            await door.AddReaderAsync("North", CancellationToken.None)
        );
        await using var south = await DisconnectableReaderPage.OpenAsync(
            api,
            await door.AddReaderAsync("South", CancellationToken.None)
        );
        var (onFirst, onSecond, onBoth) = (new List<double>(), new List<double>(), new List<double>());
        for (var round = 1; round <= Rounds; round++)
        {
            var (_, code) = await door.AddCertificateAsync($"Guest {round}", CancellationToken.None);
            DisconnectableReaderPage[] pages = round % 2 == 0 ? [north, south] : [south, north];
            foreach (var page in pages)
            {
                await page.GoOfflineAsync();
                await page.ScanAsync(code);
            }

            await pages[0].GoOnlineAsync();
            await pages[0].WaitUntilScansAreSentAsync();
            var back = await pages[1].GoOnlineAsync();
            var shown = await Task.WhenAll(pages.Select(page => page.WaitForConflictsAsync(round)));
            onFirst.Add(shown[0] - back);
            onSecond.Add(shown[1] - back);
            onBoth.Add(shown.Max() - back);
        }

        Console.WriteLine(
            $"{Rounds} double entries, two pages in Chromium, each disconnected by a relay. Milliseconds since "
                + "the second page reconnected."
        );
        Console.WriteLine();
        Console.WriteLine("| | p50 | p99 | longest |");
        Console.WriteLine("|---|---:|---:|---:|");
        PrintLatencies("shown on the page that reconnected first", onFirst);
        PrintLatencies("shown on the page that reconnected second", onSecond);
        PrintLatencies("shown on both", onBoth);
        await DoubleEntryPollingBaseline.RunAsync(api);
    }

    internal static void PrintLatencies(string what, IReadOnlyCollection<double> times)
    {
        var samples = LatencySamples.From(times);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {what} | {samples.Percentile(0.5):0} | {samples.Percentile(0.99):0} | {samples.Percentile(1):0} |"
            )
        );
    }

    /// <summary>A reader page whose network can be disconnected.</summary>
    private sealed class DisconnectableReaderPage(Phone phone, TcpRelay network) : IAsyncDisposable
    {
        public static async Task<DisconnectableReaderPage> OpenAsync(ApiProcess api, Uri address)
        {
            var network = TcpRelay.Start(new IPEndPoint(IPAddress.Loopback, api.BaseAddress.Port));
            var phone = await Phone.CreateAsync();
            await phone.OpenAsync(cameras: 0);
            await phone.Page.GotoAsync(
                new UriBuilder(address) { Host = "127.0.0.1", Port = network.Endpoint.Port }.ToString()
            );
            await phone.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null");
            await phone.Page.Locator(".status[data-stale=false]").WaitForAsync();
            return new(phone, network);
        }

        public async Task GoOfflineAsync()
        {
            network.RefuseConnections();
            await phone.Browser.SetOfflineAsync(true);
        }

        /// <summary>
        /// Restores the network and returns the time of the browser's <c>online</c> event, in Unix milliseconds.
        /// </summary>
        public async Task<double> GoOnlineAsync()
        {
            network.RestoreTraffic();
            await phone.Page.EvaluateAsync(
                "() => { window.backAt = 0; addEventListener('online', () => { window.backAt = Date.now(); }, "
                    + "{ once: true, capture: true }); }"
            );
            await phone.Browser.SetOfflineAsync(false);
            await phone.Page.WaitForFunctionAsync("() => window.backAt > 0");
            return await phone.Page.EvaluateAsync<double>("() => window.backAt");
        }

        /// <summary>Types a QR code's text as a handheld barcode scanner would, and dismisses the result.</summary>
        public async Task ScanAsync(string code)
        {
            await phone.Page.EvaluateAsync(Phone.TypeAsScannerScript, code);
            await phone.Page.Locator("#answer[open][data-tone=admitted][data-local=true]").WaitForAsync();
            await phone.Page.Locator("#answer-dismiss").ClickAsync();
        }

        public Task WaitUntilScansAreSentAsync() =>
            phone
                .Page.Locator("#pending", new() { HasText = "Tout est envoyé" })
                .WaitForAsync(new() { State = WaitForSelectorState.Attached });

        /// <summary>
        /// Waits until the page shows at least <paramref name="count"/> conflicts. Returns the time at which it did, in
        /// Unix milliseconds.
        /// </summary>
        public Task<double> WaitForConflictsAsync(int count) =>
            phone.Page.EvaluateAsync<double>(
                """
                count => new Promise(resolve => {
                  const look = () => {
                    const shown = Number(/\d+/.exec(document.getElementById('review-count').textContent)?.[0] ?? 0);
                    if (shown >= count) resolve(Date.now());
                    else requestAnimationFrame(look);
                  };
                  look();
                })
                """,
                count
            );

        public async ValueTask DisposeAsync()
        {
            await phone.DisposeAsync();
            network.Dispose();
        }
    }
}
