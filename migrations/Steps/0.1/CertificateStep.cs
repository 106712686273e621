using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Actors.Migrations.FirstFormat;

/// <summary>Turns the state of each certificate's grain into its row.</summary>
/// <remarks>The first format's table of certificates was only an index, which a crash could leave behind.</remarks>
[Step("0.1", "220-certificates")]
internal sealed class CertificateStep : IStep
{
    private const long MicrosecondsPerSecond = 1_000_000;

    public void Run(StoredData data)
    {
        data.Insert(
            "tally_certificate",
            "certificate, campaign, change, code, version, revoked, validity_start, validity_end, "
                + "data, metadata, qr_text",
            Convert(data.Stream("SELECT certificate, payload FROM old_certificate ORDER BY change NULLS LAST"))
        );
        data.Execute(
            """
            UPDATE log_head SET place = (SELECT coalesce(max(change), 0) FROM tally_certificate)
            WHERE name = 'certificates'
            """
        );
    }

    private static IEnumerable<object?[]> Convert(IEnumerable<Row> rows)
    {
        var lastChanges = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var row in rows)
        {
            var id = row.Get<Guid>("certificate");
            var state = TallyingShapes.Certificate.ReadState(row.Get<byte[]>("payload"));
            var campaign = (string)state["Campaign"]!;
            var version = (long)state["Version"]!;

            // Changes were counted from 1, and are times in 0.1. A reader with an old cursor gets all certificates.
            var change = Math.Max(lastChanges.GetValueOrDefault(campaign) + 1, version * MicrosecondsPerSecond);
            lastChanges[campaign] = change;
            yield return
            [
                id,
                campaign,
                change,
                GetShortCode(id),
                version,
                (bool)state["Revoked"]!,
                (DateTimeOffset?)state["ValidityStart"],
                (DateTimeOffset?)state["ValidityEnd"],
                ToPairs(state["Data"]!),
                ToPairs(state["Metadata"]!),
                (string)state["QrText"]!,
            ];
        }
    }

    private static JsonArray ToPairs(JsonNode pairs) =>
        [
            .. pairs
                .AsArray()
                .Select(pair => new JsonObject { ["key"] = (string?)pair!["Key"], ["value"] = (string?)pair["Value"] }),
        ];

    /// <summary>Returns the code that is printed on the ticket: 40 bits of a hash, in Crockford's base32.</summary>
    private static string GetShortCode(Guid certificate)
    {
        const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"actors-code:{certificate:D}"));
        var bits = BinaryPrimitives.ReadUInt64BigEndian(hash);
        return string.Concat(
            Enumerable.Range(1, 8).Select(place => Alphabet[(int)((bits >> (64 - (5 * place))) & 31)])
        );
    }
}
