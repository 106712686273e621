namespace Actors.Migrations;

/// <summary>Takes the limit of twelve months and the emails off the dossiers of a procedure that is not for work permits.</summary>
/// <remarks>The dossiers with alerts about their dates become due, so that their grains update those alerts.</remarks>
[Step("3.0", "461-permits-other-procedures")]
internal sealed class OtherProceduresStep : IStep
{
    public void Run(StoredData data)
    {
        var mappings = data.Query("SELECT mapping FROM permit_source").Select(row => row.FindDocument("mapping"));
        if (mappings.FirstOrDefault() is not { } mapping || IsForWorkPermits(mapping))
        {
            return;
        }

        data.Update("permit_case", "key", "record", ListChanges(data));
        data.Execute(
            """
            UPDATE permit_case SET next_look = saved_at
            WHERE key IN (SELECT key FROM permit_alert WHERE NOT closed AND code <= 103)
            """
        );
    }

    private static bool IsForWorkPermits(JsonObject mapping)
    {
        var label = (string?)mapping["ends"]?["label"] ?? "";
        return (bool?)mapping["hasNoDates"] is not true
            && string.Concat(label.Where(char.IsLetterOrDigit))
                .Equals("DateDeFinApt", StringComparison.OrdinalIgnoreCase);
    }

    private static IEnumerable<object?[]> ListChanges(StoredData data)
    {
        foreach (var row in data.Stream("SELECT key, record FROM permit_case WHERE key LIKE '%-%'"))
        {
            if (row.FindDocument("record") is { } document && document["case"] is JsonObject dossier)
            {
                dossier["allowsLongPermit"] = true;
                dossier["skipsAlertMails"] = true;
                yield return [row["key"], document.ToBytes()];
            }
        }
    }
}
