using System.Threading.Channels;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Bench.Tallying;

/// <summary>
/// A stub of the readers' hub, used as a baseline. It responds to each scan immediately and stores nothing.
/// </summary>
internal sealed class StubScanHub(Channel<JsonElement> scans) : Hub
{
    public async Task<object> Scan(JsonElement scan)
    {
        await scans.Writer.WriteAsync(scan, Context.ConnectionAborted);
        return new { outcome = "first" };
    }
}
