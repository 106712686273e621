namespace Actors.Migrations;

/// <summary>Gives each permit the entries of its history for which a time is stored.</summary>
[Step("3.0", "631-permits-history")]
internal sealed class PermitHistoryStep : IStep
{
    private const int AcceptedState = 3;

    public void Run(StoredData data) => PastChange.Insert(data, ListPermits(data));

    private static IEnumerable<(string, IEnumerable<PastChange>)> ListPermits(StoredData data)
    {
        foreach (var row in data.Stream($"SELECT key, saved_at, record FROM permit_case WHERE state = {AcceptedState}"))
        {
            if (row.FindDocument("record") is { } document && GrantsPermit(document["case"]))
            {
                yield return ($"permit:{row["key"]}", ListChanges(document, row.Get<DateTimeOffset>("saved_at")));
            }
        }
    }

    private static bool GrantsPermit(JsonNode? dossier) =>
        dossier?["number"] is not null
        && dossier["isPermitMoved"] is null
        && (dossier["birthDate"] ?? dossier["checkCode"]) is not null
        && (dossier["isIntroduction"] is not null || (dossier["starts"] is not null && dossier["ends"] is not null));

    private static IEnumerable<PastChange> ListChanges(JsonObject document, DateTimeOffset savedAt)
    {
        var dossier = document["case"]!;
        var imports = (document["imports"]?.AsArray() ?? []).OfType<JsonObject>().ToList();
        if ((DateTimeOffset?)dossier["processedAt"] is { } issuedAt)
        {
            var isImported = imports.Exists(step => step["replaced"] is null);
            var enteredBy = isImported ? PastChange.ByImport : PastChange.ByUnknown;
            yield return new(issuedAt, "issued", dossier["origin"] is null ? enteredBy : PastChange.BySource);
        }

        var renewals = (document["renewedAt"]?.AsArray() ?? []).Select(at => (DateTimeOffset)at!).ToList();
        List<JsonNode?> terms = [.. dossier["earlierTerms"]?.AsArray() ?? [], dossier];
        foreach (var (index, renewedAt) in renewals.Index())
        {
            // If some renewals have no time, it is not known to which terms the others belong.
            var details = renewals.Count == terms.Count - 1 ? Describe(terms[index + 1]!) : null;
            var import = imports.Find(candidate => (DateTimeOffset?)candidate["at"] == renewedAt);
            yield return new(renewedAt, "renewed", GetActor(import)) { Details = details };
        }

        foreach (var step in imports.Where(step => step["replaced"] is not null))
        {
            if ((DateTimeOffset?)step["at"] is { } at && !renewals.Contains(at))
            {
                yield return new(at, step["isRenewal"] is null ? "corrected" : "renewed", GetActor(step));
            }
        }

        // PermitTransferStep has put the time of the last change where that of a transfer was not known.
        if ((DateTimeOffset?)document["transferredAt"] is { } transferredAt && transferredAt != savedAt)
        {
            yield return new(transferredAt, "holderChanged");
        }

        if ((DateTimeOffset?)document["withdrawnAt"] is { } withdrawnAt)
        {
            yield return new(withdrawnAt, "withdrawn");
        }
    }

    private static string GetActor(JsonObject? import) =>
        import switch
        {
            null => PastChange.ByUnknown,
            _ when import["isRenewal"] is null => PastChange.ByImport,
            _ => PastChange.ByBulkAction,
        };

    private static JsonObject Describe(JsonNode term) =>
        new() { ["first_day"] = (string?)term["starts"], ["last_day"] = (string?)term["ends"] };
}
