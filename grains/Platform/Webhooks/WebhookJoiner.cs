using System.Text.Json.Nodes;

namespace Actors.Webhooks;

/// <summary>
/// Joins the waiting events of a bulk change, so that a receiver gets one request for many records however the change
/// was written. Each activation has its own instance.
/// </summary>
/// <remarks>An event is joined only while it is <em>open</em>, and is posted only afterwards, so its body never changes.</remarks>
internal sealed class WebhookJoiner(Tables tables)
{
    private const int MaxPollsWaited = 10;

    private int _lastItemCount;
    private int _pollsWaited;

    /// <summary>Joins and closes the open events at the head of a webhook's queue.</summary>
    /// <returns>False if it waits for the next poll, because the change is still adding events and nothing follows them.</returns>
    public async Task<bool> TryCloseHeadAsync(string hook, CancellationToken cancellationToken)
    {
        if (await ListWaitingAsync(hook, limit: 1, cancellationToken) is not [{ OpenItems: > 0 }])
        {
            return true;
        }

        var waiting = await ListWaitingAsync(hook, WebhookEvent.MaxItems + 1, cancellationToken);
        var itemCount = 0;
        var head = waiting
            .TakeWhile(row => row.OpenItems > 0 && (itemCount += row.OpenItems) <= WebhookEvent.MaxItems)
            .ToList();
        if (head.Count == waiting.Length && itemCount != _lastItemCount && _pollsWaited < MaxPollsWaited)
        {
            (_lastItemCount, _pollsWaited) = (itemCount, _pollsWaited + 1);
            return false;
        }

        (_lastItemCount, _pollsWaited) = (0, 0);
        var events = await tables.ListAsync<OpenEvent>(
            $"SELECT place, type, body FROM webhook_delivery WHERE {IsListedSql("@places")} ORDER BY at, place",
            new { places = ToJson(head.Select(row => row.Place)) },
            cancellationToken
        );
        await SaveAsync(hook, Join(events), cancellationToken);
        return true;
    }

    /// <summary>Joins by type. It stops at another operation, and where two changes of one record could swap.</summary>
    private static List<JoinedEvent> Join(IEnumerable<OpenEvent> events)
    {
        var joined = new OrderedDictionary<string, JoinedEvent>(StringComparer.Ordinal);
        var records = new HashSet<string>(StringComparer.Ordinal);
        string? operation = null;
        foreach (var (place, type, text) in events)
        {
            var body = JsonNode.Parse(text)!;
            var data = body["data"]!;
            var items = data["items"]!.AsArray();
            var ids = items.Select(item => $"{item!.AsObject().GetAt(0).Value}").ToList();
            var ownOperation = $"{data["actor"]} {data["via"]}";
            operation ??= ownOperation;
            var followsItsChange =
                ids.Exists(records.Contains) && joined.IndexOf(type) is >= 0 and var index && index < joined.Count - 1;
            if (ownOperation != operation || followsItsChange)
            {
                break;
            }

            records.UnionWith(ids);
            if (!joined.TryGetValue(type, out var first))
            {
                joined[type] = new(place, body, []);
                continue;
            }

            first.Absorbed.Add(place);
            foreach (var item in items)
            {
                first.Body["data"]!["items"]!.AsArray().Add(item!.DeepClone());
            }
        }

        return [.. joined.Values];
    }

    private static string ToJson(IEnumerable<long> places) => ColumnTypes.ToJson(places.Select(place => new { place }));

    private ValueTask<ImmutableArray<WaitingRow>> ListWaitingAsync(
        string hook,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<WaitingRow>(
            $"""
            SELECT place, open_items FROM webhook_delivery
            WHERE hook = @hook AND state = {(int)WebhookDeliveryState.Waiting} ORDER BY at, place LIMIT @limit
            """,
            new { hook, limit },
            cancellationToken
        );

    /// <remarks>
    /// A second activation may have joined some of the rows. The webhook's row is locked, and an event is stored only if
    /// all of its rows are still open.
    /// </remarks>
    private async Task SaveAsync(string hook, List<JoinedEvent> events, CancellationToken cancellationToken)
    {
        var statements = events.Select(joined => new SqlStatement(
            $"""
            UPDATE webhook_delivery SET body = @body, open_items = 0 WHERE place = @Place AND open_items > 0
              AND @count = (SELECT count(*) FROM webhook_delivery WHERE {IsListedSql("@absorbed")} AND open_items > 0);
            DELETE FROM webhook_delivery WHERE {IsListedSql("@absorbed")}
              AND EXISTS (SELECT 1 FROM webhook_delivery head WHERE head.place = @Place AND head.body = @body)
            """,
            new
            {
                joined.Place,
                body = joined.Body.ToJsonString(WebhookEvent.Json),
                count = joined.Absorbed.Count,
                absorbed = ToJson(joined.Absorbed),
            }
        ));
        await tables.WriteAsync(
            statements.Prepend(new("UPDATE webhook SET version = version WHERE id = @hook", new { hook })),
            cancellationToken
        );
    }

    private string IsListedSql(string parameter) =>
        $"place IN (SELECT item.place FROM {tables.JsonRowsSql(parameter, "place bigint")})";

    private sealed record WaitingRow(long Place, int OpenItems);

    private sealed record OpenEvent(long Place, string Type, string Body);

    /// <param name="Absorbed">The places of the later events whose items it has taken.</param>
    private sealed record JoinedEvent(long Place, JsonNode Body, List<long> Absorbed);
}
