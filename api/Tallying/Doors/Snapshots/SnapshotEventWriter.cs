namespace Actors.Api.Tallying.Doors;

/// <summary>Writes the events of a snapshot's tickets, and the readers and terms that they refer to.</summary>
internal sealed class SnapshotEventWriter
{
    private readonly OrderedDictionary<(Guid Id, string Name), int> _readers = [];
    private readonly OrderedDictionary<EntryTerms, int> _terms = [];

    /// <summary>Writes the property <c>events</c>, unless there are none.</summary>
    public void WriteEvents(Utf8JsonWriter json, IReadOnlyList<Scan> events)
    {
        if (events.Count == 0)
        {
            return;
        }

        json.WriteStartArray("events"u8);
        foreach (var scan in events)
        {
            WriteEvent(json, scan);
        }

        json.WriteEndArray();
    }

    /// <summary>Writes the header's properties <c>readers</c> and <c>terms</c>. Call it after the last event.</summary>
    public void WriteTables(Utf8JsonWriter json)
    {
        json.WriteStartArray("readers");
        foreach (var (id, name) in _readers.Keys)
        {
            json.WriteStartObject();
            json.WriteString("id", ReaderRules.GetPublicId(id));
            json.WriteString("name", name);
            if (id == Guid.Empty)
            {
                json.WriteBoolean("staff", true);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("terms");
        foreach (var terms in _terms.Keys)
        {
            SyncResponseWriter.WriteTermsValue(json, terms);
        }

        json.WriteEndArray();
    }

    /// <summary>Writes <c>[id, type, time, reader, zone, answer, terms, override, related]</c>.</summary>
    private void WriteEvent(Utf8JsonWriter json, Scan scan)
    {
        json.WriteStartArray();
        json.WriteStringValue(scan.EventId);
        json.WriteStringValue(WireNames.Format(scan.Type));
        json.WriteNumberValue(Times.ToUnixSeconds(scan.Time));
        json.WriteNumberValue(GetIndex(_readers, (scan.ReaderId, scan.ReaderName)));
        json.WriteStringValue(scan.ZoneId);

        // A missing member is written as null only if another member follows it.
        var terms = scan.Answer == ScanAnswer.Admitted || scan.Type == TallyEventType.Amend ? scan.Terms : null;
        var needsOverride = scan.Override is not null || scan.RelatedEventId is not null;
        var needsTerms = terms is not null || needsOverride;
        if (scan.Answer is { } answer)
        {
            json.WriteStringValue(WireNames.Format(answer));
        }
        else if (needsTerms)
        {
            json.WriteNullValue();
        }

        if (terms is not null)
        {
            json.WriteNumberValue(GetIndex(_terms, terms));
        }
        else if (needsTerms)
        {
            json.WriteNullValue();
        }

        if (scan.Override is { } refusals)
        {
            SyncResponseWriter.WriteOverrideValue(json, refusals);
        }
        else if (needsOverride)
        {
            json.WriteNullValue();
        }

        if (scan.RelatedEventId is { } related)
        {
            json.WriteStringValue(related);
        }

        json.WriteEndArray();
    }

    private static int GetIndex<T>(OrderedDictionary<T, int> table, T value)
        where T : notnull
    {
        if (!table.TryGetValue(value, out var index))
        {
            index = table.Count;
            table.Add(value, index);
        }

        return index;
    }
}
