namespace Actors.Migrations;

/// <summary>
/// Replaces the French sentences of 0.1 in dossiers, alerts and runs by codes, and fills the alerts' filters.
/// </summary>
[Step("1.0", "150-permits")]
internal sealed class PermitCodes : IStep
{
    public void Run(StoredData data)
    {
        var dossiers = data.Stream("SELECT key, record FROM permit_case WHERE faults IS NOT NULL");
        data.Update("permit_case", "key", "faults, record", dossiers.Select(ConvertDossier));

        var alerts = data.Stream("SELECT key, code, record FROM permit_alert WHERE closed OR handled IS NULL");
        data.Update("permit_alert", "key, code", "handled, snoozed_until, record", alerts.Select(ConvertAlert));

        var runs = data.Stream("SELECT id, error FROM permit_run WHERE error IS NOT NULL");
        data.Update("permit_run", "id", "error", runs.Select(ConvertRun));
    }

    private static object?[] ConvertDossier(Row row)
    {
        var record = row.Get<JsonObject>("record");
        var codes = record["case"]!["faults"]!.AsArray().Select(fault => PermitSentences.ConvertFault((string)fault!));
        var faults = new JsonArray([.. codes.Select(code => JsonValue.Create(code))]);
        record["case"]!["faults"] = faults;
        return [row["key"], faults.ToBytes(), record.ToBytes()];
    }

    private static object?[] ConvertAlert(Row row)
    {
        var alert = row.Get<JsonObject>("record");
        if (alert.Remove("closedBecause", out var sentence) && sentence is not null)
        {
            alert["closeReason"] ??= PermitSentences.FindCloseReason((string)sentence!);
        }

        return
        [
            row["key"],
            row["code"],
            alert["handledAt"] is not null,
            (DateTimeOffset?)alert["snoozedUntil"],
            alert.ToBytes(),
        ];
    }

    private static object?[] ConvertRun(Row row) =>
        [row["id"], PermitSentences.ConvertRunError(row.Get<string>("error"))];
}
