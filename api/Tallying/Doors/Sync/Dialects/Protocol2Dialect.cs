namespace Actors.Api.Tallying.Doors;

/// <summary>
/// The dialect of a client that applies the entry rules itself, as the reader page does. It receives every event of
/// every zone, with its terms.
/// </summary>
internal sealed class Protocol2Dialect : SyncDialect
{
    public static readonly Protocol2Dialect Instance = new();

    private Protocol2Dialect() { }

    public override int Protocol => 2;

    public override bool ListsAllZones => true;

    /// <remarks>To apply a policy such as "ten entries" offline, a page needs the scans of earlier days too.</remarks>
    public override long GetListStart(long cursor) => Math.Max(cursor, LogCursors.Start);

    public override TallyEventType? GetListedType(TallyEvent logged, SyncRecipient recipient) => logged.Type;

    public override void WriteOutcomeDetails(Utf8JsonWriter json, ScanResult result)
    {
        if (result.Stored is not { } stored)
        {
            return;
        }

        json.WriteString("zone", stored.ZoneId);
        json.WriteNumber("timestamp", Times.ToUnixSeconds(stored.Time));
        if (stored.Answer == ScanAnswer.Admitted)
        {
            WriteTerms(json, stored.Terms);
            WriteOverride(json, stored.Override);
        }

        if (result.Certificate is { } certificate)
        {
            ReaderCertificates.WriteTicket(json, certificate);
        }
    }

    public override void WriteEventDetails(Utf8JsonWriter json, TallyEvent logged)
    {
        var hasTerms = logged.Answer == ScanAnswer.Admitted || logged.Type == TallyEventType.Amend;
        WriteTerms(json, hasTerms ? logged.Terms : null);
        WriteOverride(json, logged.Override);
        if (logged.ReaderId == Guid.Empty)
        {
            json.WriteBoolean("staff", true);
        }
    }

    public override void WriteCounterDetails(Utf8JsonWriter json, CampaignCounters counters)
    {
        json.WriteStartObject("zones");
        foreach (var zone in counters.Zones)
        {
            WriteZoneCount(json, zone, counters.CountedAt);
        }

        json.WriteEndObject();
    }

    private static void WriteTerms(Utf8JsonWriter json, EntryTerms? terms)
    {
        if (terms is not null)
        {
            json.WritePropertyName("terms");
            SyncResponseWriter.WriteTermsValue(json, terms);
        }
    }

    private static void WriteOverride(Utf8JsonWriter json, ScanAnswer[]? refusals)
    {
        if (refusals is not null)
        {
            json.WritePropertyName("override");
            SyncResponseWriter.WriteOverrideValue(json, refusals);
        }
    }

    private static void WriteZoneCount(Utf8JsonWriter json, ZoneCount count, DateTimeOffset countedAt)
    {
        json.WriteStartObject(count.Zone);
        SyncResponseWriter.WriteCounts(json, count.GetInsideAt(countedAt), count.Entries, count.Exits, count.Capacity);
        json.WriteStartArray("checkOuts");
        foreach (var stay in count.Stays)
        {
            if (stay.Until is { } until && until > countedAt)
            {
                json.WriteStartObject();
                json.WriteNumber("at", Times.ToUnixSeconds(until));
                json.WriteNumber("count", stay.Count);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
