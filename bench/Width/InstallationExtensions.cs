using System.IO.Compression;

namespace Actors.Bench.Width;

/// <summary>Steps and calls that the workloads of several modules need.</summary>
internal static class InstallationExtensions
{
    extension(Installation site)
    {
        /// <summary>Measures the first page of a list, and checks its total.</summary>
        public Task MeasureListAsync(string name, string path, int total) =>
            site.MeasureReadAsync(new(name, Floor.Request), async () =>
                Installation.Expect(await site.GetAsync(path), "total", total)
            );

        /// <summary>Measures the download of a workbook per row, once its code is compiled.</summary>
        public Task MeasureWorkbookAsync(string name, string path, int rows) =>
            site.RecordAsync(new(name, Peers.ExcelJs), async () =>
            {
                using var workbook = new ZipArchive(new MemoryStream(await site.GetBytesAsync(path)));
                return workbook.GetEntry("xl/workbook.xml") is null
                    ? throw new InvalidDataException("The answer is no workbook.")
                    : await Meter.MeasureAsync(site.Api.ProcessId, rows, () => site.GetBytesAsync(path));
            });

        /// <summary>Waits until a list that is filled in the background has a total.</summary>
        public Task WaitForTotalAsync(string path, int total) =>
            Poll.UntilAsync(
                async () => (await site.GetAsync(path)).GetProperty("total").GetInt32() == total,
                () => $"{path} has {total} items",
                maxPause: TimeSpan.FromMilliseconds(500),
                CancellationToken.None
            );

        public Task<HubClient> ConnectAsync(string hubPath) =>
            HubClient.ConnectAsync(new(site.Api.BaseAddress, hubPath), CancellationToken.None);
    }

    /// <summary>Returns the argument of the hub's next call of a method, and skips its other calls.</summary>
    public static async Task<JsonElement> ReceiveAsync(this HubClient hub, string method)
    {
        using var timeout = new CancellationTokenSource(Poll.Timeout);
        var calls = hub.Events.ReadAllAsync(timeout.Token);
        return (await calls.FirstAsync(call => call.Method == method)).Argument;
    }
}
