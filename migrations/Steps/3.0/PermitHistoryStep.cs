namespace Actors.Migrations;

/// <summary>Gives each permit the entries of its history for which a time is stored.</summary>
[Step("3.0", "631-permits-history")]
internal sealed class PermitHistoryStep : IStep
{
    private const int AcceptedState = 3;

    public void Run(StoredData data) => PastChange.Insert(data, ListPermits(data));

    private static IEnumerable<(string, IEnumerable<PastChange>)> ListPermits(StoredData data)
    {
        var renewals = data.Stream(
                "SELECT key, starts, renewed_at FROM permit_earlier_term WHERE renewed_at IS NOT NULL"
            )
            .ToLookup(
                row => row.Get<string>("key"),
                row => new Renewal(
                    DateOnly.FromDayNumber(row.Get<int>("starts")),
                    row.Get<DateTimeOffset>("renewed_at")
                ),
                StringComparer.Ordinal
            );
        foreach (var row in data.Stream($"SELECT key, saved_at, record FROM permit_case WHERE state = {AcceptedState}"))
        {
            if (row.FindDocument("record") is { } document && GrantsPermit(document["case"]))
            {
                var key = row.Get<string>("key");
                yield return (
                    $"permit:{key}",
                    ListChanges(document, [.. renewals[key]], row.Get<DateTimeOffset>("saved_at"))
                );
            }
        }
    }

    private static bool GrantsPermit(JsonNode? dossier) =>
        dossier?["number"] is not null
        && dossier["isPermitMoved"] is null
        && (dossier["birthDate"] ?? dossier["checkCode"]) is not null
        && (dossier["isIntroduction"] is not null || (dossier["starts"] is not null && dossier["ends"] is not null));

    private static IEnumerable<PastChange> ListChanges(
        JsonObject document,
        List<Renewal> renewals,
        DateTimeOffset savedAt
    )
    {
        var dossier = document["case"]!;
        var imports = (document["imports"]?.AsArray() ?? []).OfType<JsonObject>().ToList();
        if ((DateTimeOffset?)dossier["processedAt"] is { } issuedAt)
        {
            var isImported = imports.Exists(step => step["replaced"] is null);
            var enteredBy = isImported ? PastChange.ByImport : PastChange.ByUnknown;
            yield return new(issuedAt, "issued", dossier["origin"] is null ? enteredBy : PastChange.BySource);
        }

        foreach (var renewal in renewals.OrderBy(renewal => renewal.Starts))
        {
            var step = imports.Find(candidate => (DateTimeOffset?)candidate["at"] == renewal.At);
            yield return new(renewal.At, "renewed", GetActor(step))
            {
                Details = DescribeNextTerm(dossier, renewal.Starts),
            };
        }

        foreach (var step in imports.Where(step => step["replaced"] is not null))
        {
            if ((DateTimeOffset?)step["at"] is { } at && !renewals.Exists(renewal => renewal.At == at))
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

    private static JsonObject DescribeNextTerm(JsonNode dossier, DateOnly starts)
    {
        var next = (dossier["earlierTerms"]?.AsArray() ?? []).FirstOrDefault(term =>
            DateOnly.Parse((string)term!["starts"]!, CultureInfo.InvariantCulture) > starts
        ) ?? dossier;
        return new() { ["first_day"] = (string?)next["starts"], ["last_day"] = (string?)next["ends"] };
    }

    /// <param name="Starts">The first day of the term that got a successor.</param>
    private sealed record Renewal(DateOnly Starts, DateTimeOffset At);
}
