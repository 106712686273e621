namespace Actors.Api.Tallying;

/// <summary>Writes the JSON of sync responses and push messages for reader pages, over HTTP and SignalR.</summary>
internal static class SyncResponseWriter
{
    private const string WrongDirectionReason = "direction";

    /// <summary>Writes the properties of a sync response into the current JSON object.</summary>
    /// <param name="recipient">The UUID of the reader that receives the response.</param>
    public static void WriteProperties(
        Utf8JsonWriter json,
        SyncOutcome outcome,
        Guid recipient,
        string cursorName,
        bool numericCursor
    )
    {
        var page = outcome.Events!;
        json.WritePropertyName(cursorName);
        if (numericCursor)
        {
            json.WriteRawValue(Cursors.FormatSeconds(page.Cursor), skipInputValidation: true);
        }
        else
        {
            json.WriteStringValue(Cursors.Format(page.Cursor));
        }

        json.WriteBoolean("more", page.More);
        if (page.HasGap)
        {
            json.WriteBoolean("gap", true);
        }

        // Legacy clients treat every event as an entry, so omit the other event types.
        var events = numericCursor
            ? page.Events.Where(tallied => tallied.Type is TallyEventType.Seen or TallyEventType.Reorder)
            : page.Events;
        WriteEvents(json, events, recipient);

        json.WriteStartObject("outcomes");
        Span<byte> name = stackalloc byte[36];
        var results =
            outcome.Results.Length > 1 ? outcome.Results.DistinctBy(result => result.EventId) : outcome.Results;
        foreach (var result in results)
        {
            result.EventId.TryFormat(name, out _);
            json.WriteStartObject(name);
            WriteOutcome(json, result);
            WriteFirstScan(json, result.First, recipient, "reader_name", "timestamp");
            json.WriteEndObject();
        }

        json.WriteEndObject();
        if (outcome.Counters is { } counters)
        {
            json.WriteStartObject("counters");
            WriteCounters(json, counters);
            json.WriteEndObject();
        }
    }

    /// <summary>Writes the outcome of one scan.</summary>
    public static void WriteOutcome(Utf8JsonWriter json, ScanResult result)
    {
        json.WriteString("outcome", WireNames.Format(result.Outcome));
        if (result.Returning)
        {
            json.WriteBoolean("returning", true);
        }

        if (result.WrongDirection)
        {
            json.WriteString("reason", WrongDirectionReason);
        }
    }

    /// <summary>Writes the <c>events</c> property.</summary>
    /// <param name="recipient">The UUID of the reader that receives the events. Omit it if all readers receive them.</param>
    public static void WriteEvents(Utf8JsonWriter json, IEnumerable<TallyEvent> events, Guid recipient = default)
    {
        json.WriteStartArray("events");
        foreach (var tallied in events)
        {
            json.WriteStartObject();
            json.WriteString("certificate", tallied.CertificateId);
            json.WriteString("event", tallied.EventId);
            json.WriteString("reader", ReaderRules.GetPublicId(tallied.ReaderId, recipient));
            json.WriteString("reader_name", tallied.ReaderName);
            json.WriteNumber("timestamp", Times.ToUnixSeconds(tallied.Time));
            json.WriteNumber("received", Times.ToUnixSeconds(tallied.ReceivedAt));
            json.WriteString("type", WireNames.Format(tallied.Type));
            json.WriteString("outcome", WireNames.Format(tallied.Outcome));
            if (DirectionRules.IsWrongDirection(tallied.Type, tallied.Outcome))
            {
                json.WriteString("reason", WrongDirectionReason);
            }

            if (tallied.Offline)
            {
                json.WriteBoolean("offline", true);
            }

            if (tallied.RelatedEventId is { } related)
            {
                json.WriteString("related", related);
            }

            if (tallied.WinnerEventId is { } winner)
            {
                json.WriteString("winner", winner);
            }

            if (tallied.Gate is { } gate)
            {
                json.WriteString("gate", gate);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    /// <summary>
    /// Writes a visit's first scan, if any, as the <c>first</c> property. The last two parameters are JSON property
    /// names, which differ between hub messages (the default) and sync responses.
    /// </summary>
    public static void WriteFirstScan(
        Utf8JsonWriter json,
        FirstScan? first,
        Guid recipient,
        string readerNameProperty = "readerName",
        string timeProperty = "time"
    )
    {
        if (first is not null)
        {
            json.WriteStartObject("first");
            json.WriteString("event", first.EventId);
            json.WriteString("reader", ReaderRules.GetPublicId(first.ReaderId, recipient));
            json.WriteString(readerNameProperty, first.ReaderName);
            json.WriteNumber(timeProperty, Times.ToUnixSeconds(first.Time));
            json.WriteEndObject();
        }
    }

    /// <summary>Writes the occupancy counters.</summary>
    public static void WriteCounters(Utf8JsonWriter json, CampaignCounters counters)
    {
        json.WriteNumber("inside", counters.Inside);
        json.WriteNumber("entries", counters.Entries);
        json.WriteNumber("exits", counters.Exits);
        if (counters.Capacity is { } capacity)
        {
            json.WriteNumber("limit", capacity);
        }
        else
        {
            json.WriteNull("limit");
        }

        json.WriteNumber("countedAt", Times.ToUnixSeconds(counters.CountedAt));
        json.WriteStartArray("gates");
        foreach (var gate in counters.Gates)
        {
            json.WriteStartObject();
            json.WriteString("gate", gate.Gate);
            json.WriteNumber("entries", gate.Entries);
            json.WriteNumber("exits", gate.Exits);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
