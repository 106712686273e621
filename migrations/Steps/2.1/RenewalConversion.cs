using System.Text.Json.Serialization;

namespace Actors.Migrations;

/// <summary>Merges the renewals that version 2.0 stored as separate permits into the first one.</summary>
/// <remarks>
/// A withdrawn permit stays apart. Staff may have replaced it on purpose, and an upgrade must neither end a valid
/// permit nor revive a withdrawn sheet.
/// </remarks>
[Step("2.1", "permits-003-terms-from-renewals")]
internal sealed class RenewalConversion : IStep
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public void Run(StoredData data)
    {
        var permits = data.Stream(
                "SELECT record FROM permit_case WHERE key > 'manual_' AND key < 'manual_A' AND NOT withdrawn"
            )
            .Select(row => SeparatePermit.Read(row.Get<byte[]>("record")))
            .OfType<SeparatePermit>();
        foreach (var series in RenewalSeries.Find(permits))
        {
            Merge(data, series);
        }

        data.Execute(
            """
            UPDATE permit_lookup SET number = CAST(replace(m.key, 'manual_', '') AS bigint)
            FROM permit_merged m WHERE m.former_key = 'manual_' || permit_lookup.number;
            DELETE FROM permit_alert WHERE key IN (SELECT former_key FROM permit_merged);
            DELETE FROM permit WHERE key IN (SELECT former_key FROM permit_merged);
            DELETE FROM permit_case WHERE key IN (SELECT former_key FROM permit_merged)
            """
        );

        // This also lists the permits of version 1.0, which had no register.
        data.RequestRebuild("permit-list");
    }

    /// <summary>Keeps the first number, code and reference, and takes the other values from the latest term.</summary>
    /// <remarks>It also makes the permit due, so that its grain updates the certificates.</remarks>
    private static void Merge(StoredData data, List<SeparatePermit> series)
    {
        var first = series[0];
        var latest = series.Aggregate((earlier, renewal) => renewal.CompleteFrom(earlier));
        var documents = series.ConvertAll(permit =>
            data.Scalar<JsonNode>("SELECT record FROM permit_case WHERE key = @Key", new { permit.Key })
        );
        data.Execute(
            """
            UPDATE permit_case SET record = @document, starts = @starts, ends = @ends,
              version = version + 1, next_look = saved_at, import_id = NULL, imported_at = NULL
            WHERE key = @Key;
            DELETE FROM permit WHERE key = @Key;
            INSERT INTO permit (key, number, ends, record) VALUES (@Key, @Number, @ends, @permit)
            """,
            new
            {
                first.Key,
                first.Number,
                starts = latest.Starts.DayNumber,
                ends = latest.Ends.DayNumber,
                document = CreateDocument(documents, DescribeValues(series, latest)).ToBytes(),
                permit = CreatePublicRecord(series, latest).ToBytes(),
            }
        );
        data.Insert(
            "permit_earlier_term",
            "key, starts, ends",
            series.SkipLast(1).Select(term => new object[] { first.Key, term.Starts.DayNumber, term.Ends.DayNumber })
        );
        data.Insert("permit_merged", "former_key, key", series.Skip(1).Select(term => new[] { term.Key, first.Key }));
    }

    /// <summary>Returns the members that a permit's dossier and its public record have in common.</summary>
    private static JsonObject DescribeValues(List<SeparatePermit> series, SeparatePermit latest)
    {
        var values = new
        {
            series[0].Key,
            series[0].Number,
            series[0].CheckCode,
            latest.FirstName,
            latest.LastName,
            latest.BirthDate,
            latest.Siret,
            latest.Starts,
            latest.Ends,
            Fields = latest.Purpose is null
                ? []
                : new[] { new { Label = SeparatePermit.PurposeLabel, Value = latest.Purpose } },
            EarlierTerms = series.SkipLast(1).Select(term => new { term.Starts, term.Ends }),
            Merged = series.Select(term => new
            {
                term.Number,
                term.CheckCode,
                Term = new { term.Starts, term.Ends },
                term.Purpose,
                term.Reference,
            }),
        };
        return JsonSerializer.SerializeToNode(values, s_json)!.AsObject();
    }

    /// <remarks>The imports are dropped, because undoing the first one would delete all terms.</remarks>
    private static JsonObject CreateDocument(List<JsonNode> documents, JsonObject values)
    {
        var dossier = documents[0]["case"]!.DeepClone();
        foreach (var (name, value) in values)
        {
            dossier[name] = value!.DeepClone();
        }

        var document = new JsonObject { ["case"] = dossier, ["formerImports"] = new JsonArray() };
        var certificates = documents.Select(old => old["certificate"]?.DeepClone()).OfType<JsonNode>().ToList();
        if (certificates is [.., var current])
        {
            current["isStale"] = true;
            document["certificate"] = current;
        }

        document["mergedCertificates"] = new JsonArray([.. certificates.SkipLast(1)]);
        return document;
    }

    private static JsonObject CreatePublicRecord(List<SeparatePermit> series, SeparatePermit latest)
    {
        // A birth date can be guessed. A check code cannot, and leaves only the name to identify the holder.
        var record = DescribeValues(series, latest);
        if (latest.BirthDate is not null)
        {
            record["firstName"] = MaskName(latest.FirstName);
            record["lastName"] = MaskName(latest.LastName);
        }

        return record;
    }

    private static string MaskName(string name) =>
        string.Concat(
            name.EnumerateRunes().Select((rune, index) => index == 1 || rune.Value == ' ' ? rune.ToString() : "*")
        );
}
