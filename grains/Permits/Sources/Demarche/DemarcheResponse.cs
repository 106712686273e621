namespace Actors.Permits;

/// <summary>A GraphQL response. Its status is 200 even if the query failed, wholly or for some items.</summary>
internal sealed class DemarcheResponse(JsonElement json, DateTimeOffset? sourceTime)
{
    private const int MaxPositionLength = 2_000;

    private readonly LenientJsonValue _root = new(json, "", new DossierFaultCollector());

    public LenientJsonValue Procedure => _root["data"]["demarche"];

    /// <summary>Returns the page of a list. An error that concerns only one item makes that item null.</summary>
    /// <exception cref="DossierSourceException">The query failed, or the response has no such page.</exception>
    public DemarchePage GetPage(DemarcheList list)
    {
        var nodes = Procedure[list.Field]["nodes"];
        var failedIndexes = FindFailedIndexes(nodes);
        var pageInfo = Procedure[list.Field]["pageInfo"];
        var hasNext = pageInfo["hasNextPage"].Json.ValueKind;
        var next = hasNext is JsonValueKind.True ? pageInfo["endCursor"].GetText(MaxPositionLength) : null;
        if (nodes.Json.ValueKind is not JsonValueKind.Array || (next is null && hasNext is not JsonValueKind.False))
        {
            throw DossierSourceException.Create(RunError.DemarcheInvalidResponse);
        }

        var items = new List<LenientJsonValue?>();
        foreach (var node in nodes.GetItems())
        {
            // An error in a nullable field leaves the item in place. Storing it would lose the field's value.
            var isComplete = !failedIndexes.Contains(items.Count) && node["number"].GetNumber() is not null;
            items.Add(isComplete ? node : (LenientJsonValue?)null);
        }

        var numbers = nodes.GetItems().Select(node => node["number"].GetNumber()).OfType<long>();
        return new DemarchePage(items, next, sourceTime)
        {
            Numbers = [.. numbers],
            Publication = DemarchePublication.Read(Procedure),
        };
    }

    /// <summary>Reads the index from a path such as <c>["demarche", "dossiers", "nodes", 3, "champs"]</c>.</summary>
    private static long? GetItemIndex(LenientJsonValue error) =>
        error["path"].GetItems().ToList() is [_, _, var nodes, var index, ..] && nodes.GetText() == "nodes"
            ? index.GetNumber()
            : null;

    private static DossierSourceException ToException(string? code, string message) =>
        code switch
        {
            "unauthorized" or "forbidden" => DossierSourceException.Create(RunError.DemarcheCredentials),
            "not_found" => DossierSourceException.Create(RunError.DemarcheProcedureUnknown),
            "timeout" => DossierSourceException.Create(RunError.DemarcheTooLarge),
            _ => DossierSourceException.Create(RunError.DemarcheQueryFailed, message),
        };

    /// <summary>Returns the indexes of the items that have errors, and throws for any other error.</summary>
    private HashSet<long> FindFailedIndexes(LenientJsonValue nodes)
    {
        var indexes = new HashSet<long>();
        var hasList = nodes.Json.ValueKind is JsonValueKind.Array;
        var hasNullItem = nodes.GetItems().Any(node => node.Json.ValueKind is JsonValueKind.Null);
        foreach (var error in _root["errors"].GetItems())
        {
            var code = error["extensions"]["code"].GetText();
            if (hasList && code is not "timeout" && GetItemIndex(error) is { } index)
            {
                indexes.Add(index);
                continue;
            }

            // If a required field has no value, the API returns its item as null, and can omit the error's path.
            var explainsNullItem = hasNullItem && code is not "timeout" && !error["path"].GetItems().Any();
            if (!explainsNullItem)
            {
                throw ToException(code, error["message"].GetText() ?? "");
            }
        }

        return indexes;
    }
}
