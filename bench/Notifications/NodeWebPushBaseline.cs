namespace Actors.Bench.Notifications;

/// <summary>Runs the npm package web-push in a Node.js process, as a baseline for encryption speed.</summary>
internal sealed class NodeWebPushBaseline : IAsyncDisposable
{
    private readonly Process _process;

    private NodeWebPushBaseline(Process process) => _process = process;

    public static async Task<NodeWebPushBaseline> StartAsync(object input)
    {
        var folder = await NodeFolder.PrepareAsync("Notifications", "web-push");
        return new NodeWebPushBaseline(folder.StartNode("rate.mjs", JsonSerializer.Serialize(input)));
    }

    /// <summary>Runs for the given time and returns the requests generated per second.</summary>
    public async Task<double> MeasureAsync(TimeSpan time)
    {
        await _process.StandardInput.WriteLineAsync(time.TotalMilliseconds.ToString(CultureInfo.InvariantCulture));
        await _process.StandardInput.FlushAsync();
        var line = await _process.StandardOutput.ReadLineAsync()
            ?? throw new InvalidOperationException("web-push ended.");
        return double.Parse(line, CultureInfo.InvariantCulture);
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }
}
