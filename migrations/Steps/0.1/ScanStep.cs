using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Actors.Migrations.FirstFormat;

/// <summary>Joins the scan log and the certificates' door state. In 0.1, each row has the state after it.</summary>
/// <remarks>Scans keep their positions, so the cursors of readers and of the campaigns' counts stay valid.</remarks>
[Step("0.1", "230-scans")]
internal sealed class ScanStep : IStep
{
    private const string Columns =
        "campaign, id, certificate, number, event_id, type, related_event, reader, reader_name, gate, offline, "
        + "reader_time, clock_offset, not_before, received_at, time, outcome, first, displaced, visit";

    private const string ByCertificate = """
        SELECT certificate, NULL AS stay, campaign, position, event, type, outcome, related, winner,
          reader, reader_name, gate, offline, reader_time, clock_offset, received_at, time
        FROM old_event
        UNION ALL
        SELECT certificate, payload, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
          NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL
        FROM old_stay
        ORDER BY certificate, position NULLS LAST
        """;

    private static readonly JsonSerializerOptions s_columnJson = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public void Run(StoredData data)
    {
        var head = data.Scalar<long>("SELECT value FROM old_counter WHERE name = 'log'");
        var converter = new LogConverter(head, certificate => FindTerms(data, certificate));
        data.Insert(
            "tally_event",
            Columns,
            from old in ReadCertificates(data)
            from row in converter.Convert(old.Id, old.Log, old.Stay).Index()
            select ToValues(old.Id, row.Index + 1, row.Item.Scan, row.Item.Decision)
        );
        data.Execute("UPDATE log_head SET place = @Head WHERE name = 'log'", new { converter.Head });
    }

    private static IEnumerable<OldCertificate> ReadCertificates(StoredData data)
    {
        OldCertificate? current = null;
        foreach (var row in data.Stream(ByCertificate))
        {
            var id = row.Get<Guid>("certificate");
            if (current is not null && current.Id != id)
            {
                yield return current;
                current = null;
            }

            current ??= new(id, [], Visit.Empty);
            if (row["stay"] is byte[] stay)
            {
                current = current with { Stay = TallyingShapes.Stay.ReadState(stay).Deserialize<Visit>()! };
            }
            else
            {
                current.Log.Add(OldScan.From(row));
            }
        }

        if (current is not null)
        {
            yield return current;
        }
    }

    private static CertificateTerms? FindTerms(StoredData data, Guid certificate) =>
        data.Query(
                """
                SELECT campaign, revoked, validity_start, validity_end FROM tally_certificate
                WHERE certificate = @certificate
                """,
                new { certificate }
            )
            .Select(row => new CertificateTerms(
                row.Get<string>("campaign"),
                row.Get<bool>("revoked"),
                row.Get<DateTimeOffset?>("validity_start"),
                row.Get<DateTimeOffset?>("validity_end")
            ))
            .SingleOrDefault();

    private static object?[] ToValues(Guid certificate, int number, OldScan scan, Decision decision)
    {
        // The reader's previous sync was not logged. It shows only where it moved the scan's time forward.
        var wasMoved = scan.Time.UtcTicks > scan.ReaderTime.UtcTicks + scan.ClockOffset;
        return
        [
            scan.Campaign,
            scan.Position,
            certificate,
            decision.Visit is null ? null : number,
            scan.Id,
            (int)scan.Type,
            scan.Related,
            scan.Entry.ReaderId,
            scan.Entry.ReaderName,
            scan.Gate,
            scan.Offline,
            scan.ReaderTime,
            scan.ClockOffset,
            wasMoved ? scan.Time : null,
            scan.ReceivedAt,
            scan.Time,
            (int)decision.Outcome,
            ToJson(decision.First),
            ToJson(decision.Displaced),
            ToJson(decision.Visit),
        ];
    }

    private static string? ToJson<T>(T? value) => value is null ? null : JsonSerializer.Serialize(value, s_columnJson);

    private sealed record OldCertificate(Guid Id, List<OldScan> Log, Visit Stay);
}
