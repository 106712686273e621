namespace Actors.Migrations;

/// <summary>States for each ticket type whether it is a pass, which 2.0 and earlier did not store.</summary>
/// <remarks>
/// The types that an import added are stored twice. Its undo removes only those that still equal their copy.
/// </remarks>
[Step("3.0", "101-tallying-pass-types")]
internal sealed class TicketTypePasses : IStep
{
    private const int OncePolicy = 1;

    public void Run(StoredData data)
    {
        data.States.Update("entry-rules", state => CompleteRules(state.Json));
        data.Update(
            "tally_import_journal",
            "campaign",
            "settings",
            from row in data.Stream("SELECT campaign, settings FROM tally_import_journal")
            let settings = row.Get<JsonObject>("settings")
            where CompleteImport(settings)
            select new[] { row["campaign"], settings }
        );
    }

    private static bool CompleteRules(JsonObject history)
    {
        var types = history["Versions"]!.AsArray().SelectMany(version => version!["Types"]!.AsArray());
        var undecided = types.Where(type => type!["IsPass"] is null).ToList();
        foreach (var type in undecided)
        {
            type!["IsPass"] = IsPass(type["Max"], type["ValidFor"], isOnce: (string?)type["Policy"] == "Once");
        }

        return undecided.Count > 0;
    }

    private static bool CompleteImport(JsonObject settings)
    {
        var undecided = settings["added_types"]!.AsArray().Where(type => type!["is_pass"] is null).ToList();
        foreach (var type in undecided)
        {
            type!["is_pass"] = IsPass(type["max"], type["valid_for"], isOnce: (int?)type["policy"] == OncePolicy);
        }

        return undecided.Count > 0;
    }

    /// <summary>A type counted as a pass if it had a balance, or a period with more than one entry.</summary>
    private static bool IsPass(JsonNode? max, JsonNode? period, bool isOnce) =>
        (int?)max > 1 || (period is not null && !isOnce);
}
