namespace Actors.Api.Tallying.Doors;

/// <summary>Writes the JSON of sync responses and push messages for reader pages, over HTTP and SignalR.</summary>
/// <remarks>It writes what all clients share, and leaves the rest to their <see cref="SyncDialect"/>.</remarks>
internal static class SyncResponseWriter
{
    private const string WrongDirectionReason = "direction";

    /// <summary>Writes the properties of a sync response into the current JSON object.</summary>
    public static void WriteProperties(Utf8JsonWriter json, SyncReply reply, SyncRecipient recipient, string cursorName)
    {
        var outcome = reply.Outcome;
        var page = outcome.Events!;
        json.WritePropertyName(cursorName);
        recipient.Dialect.WriteCursor(json, page.Cursor);
        json.WriteBoolean("more", page.More);
        if (page.HasGap)
        {
            json.WriteBoolean("gap", true);
        }

        WriteEvents(json, page.Events, recipient);

        json.WriteStartObject("outcomes");
        Span<byte> name = stackalloc byte[36];
        var results =
            outcome.Results.Length > 1 ? outcome.Results.DistinctBy(result => result.EventId) : outcome.Results;
        foreach (var result in results)
        {
            result.EventId.TryFormat(name, out _);
            json.WriteStartObject(name);
            WriteOutcome(json, result, recipient.Dialect);
            WriteFirstScan(json, result.First, recipient.Reader, "reader_name", "timestamp");
            json.WriteEndObject();
        }

        json.WriteEndObject();
        if (outcome.Counters is { } counters)
        {
            json.WriteStartObject("counters");
            WriteCounters(json, counters, recipient.Dialect);
            json.WriteEndObject();
        }

        if (reply.Epoch is { } epoch)
        {
            json.WriteString("epoch", epoch);
        }

        if (reply.Receipt is { } receipt)
        {
            json.WriteString("receipt", receipt);
        }
    }

    /// <summary>Writes the outcome of one scan.</summary>
    public static void WriteOutcome(Utf8JsonWriter json, ScanResult result, SyncDialect dialect)
    {
        json.WriteString("outcome", ScanOutcomes.Format(result.Summary));
        WriteAnswer(json, result.Stored?.Answer);
        if (result.BarcodeOwner is { } owner)
        {
            json.WriteString("certificate", owner);
        }

        if (result.IsQrText)
        {
            json.WriteString("hint", QrTextHint.Message);
        }

        if (result.Returning)
        {
            json.WriteBoolean("returning", true);
        }

        if (result.Stored?.Answer == ScanAnswer.Direction)
        {
            json.WriteString("reason", WrongDirectionReason);
        }

        dialect.WriteOutcomeDetails(json, result);
    }

    /// <summary>Writes the <c>events</c> property, with the events that the recipient can interpret.</summary>
    public static void WriteEvents(Utf8JsonWriter json, ImmutableArray<TallyEvent> events, SyncRecipient recipient)
    {
        json.WriteStartArray("events");
        foreach (var logged in events)
        {
            if (recipient.Dialect.GetListedType(logged, recipient) is { } type)
            {
                WriteEvent(json, logged, type, recipient);
            }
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

    /// <summary>Writes the occupancy counters. The top-level counts are those of the main zone.</summary>
    public static void WriteCounters(Utf8JsonWriter json, CampaignCounters counters, SyncDialect dialect)
    {
        WriteCounts(json, counters.Inside, counters.Entries, counters.Exits, counters.Capacity);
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
        dialect.WriteCounterDetails(json, counters);
    }

    private static void WriteEvent(Utf8JsonWriter json, TallyEvent logged, TallyEventType type, SyncRecipient recipient)
    {
        json.WriteStartObject();
        json.WriteString("certificate", logged.CertificateId);
        json.WriteString("event", logged.EventId);
        json.WriteString("reader", ReaderRules.GetPublicId(logged.ReaderId, recipient.Reader));
        json.WriteString("reader_name", logged.ReaderName);
        json.WriteNumber("timestamp", Times.ToUnixSeconds(logged.Time));
        json.WriteNumber("received", Times.ToUnixSeconds(logged.ReceivedAt));
        json.WriteString("type", WireNames.Format(type));
        json.WriteString("outcome", ScanOutcomes.Format(logged.Summary));
        WriteAnswer(json, logged.Answer);
        if (logged.Zone is { } zone)
        {
            json.WriteString("zone", zone);
        }

        if (logged.Answer == ScanAnswer.Direction)
        {
            json.WriteString("reason", WrongDirectionReason);
        }

        if (logged.Offline)
        {
            json.WriteBoolean("offline", true);
        }

        if (logged.RelatedEventId is { } related)
        {
            json.WriteString("related", related);
        }

        if (logged.WinnerEventId is { } winner)
        {
            json.WriteString("winner", winner);
        }

        if (logged.Gate is { } gate)
        {
            json.WriteString("gate", gate);
        }

        recipient.Dialect.WriteEventDetails(json, logged);
        json.WriteEndObject();
    }

    private static void WriteAnswer(Utf8JsonWriter json, ScanAnswer? answer)
    {
        if (answer is { } given)
        {
            json.WriteString("answer", WireNames.Format(given));
        }
    }

    public static void WriteTermsValue(Utf8JsonWriter json, EntryTerms terms)
    {
        json.WriteStartObject();
        json.WriteString("policy", WireNames.Format(terms.Policy));
        if (terms.Max is { } max)
        {
            json.WriteNumber("max", max);
        }

        json.WriteNumber("dayEnd", Times.ToUnixSeconds(terms.DayEnd));
        if (terms.Until is { } until)
        {
            json.WriteNumber("until", Times.ToUnixSeconds(until));
        }

        if (terms.PeriodStart is { } periodStart)
        {
            json.WriteNumber("periodStart", Times.ToUnixSeconds(periodStart));
        }

        if (terms.IsCleared)
        {
            json.WriteBoolean("cleared", true);
        }

        if (terms.Objection is { } objection)
        {
            json.WriteString("objection", WireNames.Format(objection));
        }

        json.WriteEndObject();
    }

    public static void WriteOverrideValue(Utf8JsonWriter json, ScanAnswer[] refusals)
    {
        json.WriteStartArray();
        foreach (var refusal in refusals)
        {
            json.WriteStringValue(WireNames.Format(refusal));
        }

        json.WriteEndArray();
    }

    public static void WriteCounts(Utf8JsonWriter json, long inside, long entries, long exits, int? capacity)
    {
        json.WriteNumber("inside", inside);
        json.WriteNumber("entries", entries);
        json.WriteNumber("exits", exits);
        if (capacity is { } limit)
        {
            json.WriteNumber("limit", limit);
        }
        else
        {
            json.WriteNull("limit");
        }
    }
}
