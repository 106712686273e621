using System.Text.Json.Nodes;
using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>Deletes the deliveries about a record. Those that were still pending are never posted.</summary>
/// <remarks>Events with only IDs stay. They can be about other records too, and one of them reports the erasure.</remarks>
internal sealed class WebhookCopyEraser(WebhookQueue queue, IEnumerable<WebhookEventType> types) : ICopyEraser
{
    private const int PageSize = 500;

    public async Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken)
    {
        var typePrefixes = records
            .SelectMany(record => record.Webhooks)
            .ToLookup(trace => (trace.Property, trace.Value), trace => trace.TypePrefix);
        if (typePrefixes.Count == 0)
        {
            return;
        }

        var kept = types.Where(type => type.HasOnlyIds).Select(type => type.Name).ToHashSet(StringComparer.Ordinal);

        // An event that was built before the record was erased must not be queued behind this pass.
        await queue.InvalidateFeedBatchesAsync(cancellationToken);
        var page = await queue.ReadBodiesAsync(after: 0, PageSize, cancellationToken);
        while (!page.IsEmpty)
        {
            var positions = new List<long>();
            foreach (var delivery in page.Where(IsMatch))
            {
                if (RemoveItems(delivery, IsMatch) is { } rest)
                {
                    await queue.ReplaceBodyAsync(rest, cancellationToken);
                }
                else
                {
                    positions.Add(delivery.Position);
                }
            }

            if (positions.Count > 0)
            {
                await queue.DeleteAsync(positions, cancellationToken);
            }

            page = await queue.ReadBodiesAsync(page[^1].Position, PageSize, cancellationToken);
        }

        bool IsMatch(WebhookQueue.StoredBody delivery) =>
            !kept.Contains(delivery.Type)
            && ReadProperties(delivery.Body)
                .SelectMany(property => typePrefixes[property])
                .Any(prefix => delivery.Type.StartsWith(prefix, StringComparison.Ordinal));
    }

    /// <summary>Removes the matching items of an event that lists several people, whose events must not be lost.</summary>
    /// <returns>Null if the whole event must be deleted.</returns>
    private static WebhookQueue.StoredBody? RemoveItems(
        WebhookQueue.StoredBody delivery,
        Func<WebhookQueue.StoredBody, bool> isMatch
    )
    {
        try
        {
            var body = JsonNode.Parse(delivery.Body);
            if (body?["data"]?["items"] is not JsonArray items)
            {
                return null;
            }

            items.RemoveAll(item => isMatch(delivery with { Body = item?.ToJsonString() ?? "" }));
            var rest = delivery with { Body = body.ToJsonString(WebhookEvent.Json) };
            return items.Count > 0 && !isMatch(rest) ? rest : null;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Returns the strings and numbers in a body, at any depth, each with the name of its property.</summary>
    private static List<(string Property, string Value)> ReadProperties(string body)
    {
        var properties = new List<(string Property, string Value)>();
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(body));
        var name = "";
        try
        {
            while (reader.Read())
            {
                switch (reader.TokenType)
                {
                    case JsonTokenType.PropertyName:
                        name = reader.GetString()!;
                        break;
                    case JsonTokenType.String:
                        properties.Add((name, reader.GetString()!));
                        break;
                    case JsonTokenType.Number:
                        properties.Add((name, Encoding.UTF8.GetString(reader.ValueSpan)));
                        break;
                }
            }
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // A damaged body must not block erasures. Match the part that could be read.
        }

        return properties;
    }
}
