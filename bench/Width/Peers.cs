using Actors.Bench.Notifications;

namespace Actors.Bench.Width;

/// <summary>npm's usual libraries for two of the steps, once they are warm. They store and read nothing.</summary>
internal static class Peers
{
    /// <summary>One push, which is encrypted, signed and sent.</summary>
    public static Floor WebPush { get; } = new("web-push", MeasurePushAsync);

    /// <summary>A workbook's row of five cells.</summary>
    public static Floor ExcelJs { get; } = new("exceljs", () => RunAsync("workbook.mjs", "20000"));

    private static async Task<double> MeasurePushAsync()
    {
        await using var sink = new PushSink();
        await sink.StartAsync();
        return await RunAsync("push.mjs", "5000", sink.GetEndpoint("peer").AbsoluteUri);
    }

    private static async Task<double> RunAsync(params string[] arguments)
    {
        var folder = await NodeFolder.PrepareAsync("Width", "node");
        using var node = folder.StartNode(arguments);
        var milliseconds = await node.StandardOutput.ReadToEndAsync();
        await node.WaitForExitAsync();
        return node.ExitCode == 0
            ? double.Parse(milliseconds, CultureInfo.InvariantCulture)
            : throw new InvalidOperationException($"{arguments[0]} ended with code {node.ExitCode}.");
    }
}
