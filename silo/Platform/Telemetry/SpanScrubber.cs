using System.Collections.Frozen;
using System.Diagnostics;
using OpenTelemetry;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Removes all span tags that are not on an allowlist. Other tags, such as paths, grain ids and exception messages, can
/// contain secrets and personal names.
/// </summary>
internal sealed class SpanScrubber : BaseProcessor<Activity>
{
    private static readonly FrozenSet<string> s_allowedTags = FrozenSet.Create(
        StringComparer.Ordinal,
        "http.request.method",
        "http.route",
        "http.response.status_code",
        "url.scheme",
        "network.protocol.version",
        "server.address",
        "server.port",
        "rpc.system",
        "rpc.system.name",
        "rpc.service",
        "rpc.method",
        "orleans.grain.type",
        "orleans.silo.id",
        "orleans.storage.state.name",
        "db.system.name",
        "db.query.text",
        "error.type",
        "exception.type"
    );

    public override void OnEnd(Activity data)
    {
        foreach (var tag in data.TagObjects.Where(tag => !s_allowedTags.Contains(tag.Key)).ToList())
        {
            data.SetTag(tag.Key, null);
        }

        foreach (ref var spanEvent in data.EnumerateEvents())
        {
            spanEvent = new ActivityEvent(spanEvent.Name, spanEvent.Timestamp);
        }

        data.SetStatus(data.Status, description: null);
    }
}
