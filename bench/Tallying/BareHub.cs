using System.Threading.Channels;
using Microsoft.AspNetCore.SignalR;

namespace Actors.Bench.Tallying;

/// <summary>Responds to each scan immediately.</summary>
internal sealed class BareHub(Channel<JsonElement> scans) : Hub
{
    public async Task<object> Scan(JsonElement scan)
    {
        await scans.Writer.WriteAsync(scan, Context.ConnectionAborted);
        return new { outcome = "first" };
    }
}
