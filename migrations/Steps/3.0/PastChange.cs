namespace Actors.Migrations;

/// <summary>An entry of a history that stored data proves.</summary>
/// <param name="Actor">As JSON. It is unknown unless the data proves it too.</param>
internal sealed record PastChange(DateTimeOffset At, string Kind, string Actor = PastChange.ByUnknown)
{
    public const string ByUnknown = """{"kind":0}""";
    public const string ByImport = """{"kind":0,"via":1}""";
    public const string ByBulkAction = """{"kind":0,"via":3}""";
    public const string ByGuest = """{"kind":3}""";
    public const string BySource = """{"kind":5}""";
    public const string ByActors = """{"kind":8}""";

    public int? Part { get; init; }

    public JsonObject? Details { get; init; }

    /// <summary>Stores the entries of each record in the order of their times.</summary>
    public static void Insert(StoredData data, IEnumerable<(string Record, IEnumerable<PastChange> Changes)> records) =>
        data.Insert(
            "history_entry",
            "record, id, at, kind, actor, part, details",
            records.SelectMany(item =>
                item.Changes.OrderBy(change => change.At).Select(change => change.ToRow(item.Record))
            )
        );

    private object?[] ToRow(string record) => [record, Guid.NewGuid(), At, Kind, Actor, Part, Details];
}
