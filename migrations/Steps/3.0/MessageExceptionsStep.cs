namespace Actors.Migrations;

/// <summary>Records which parts of a repeated message were edited for one date alone.</summary>
/// <remarks>
/// 2.1 stored only when a date was edited, and 2.2 marked such dates. Dates that share that time were edited together,
/// which makes no exception. A part is therefore a date's own if it differs from what is usual among the dates that
/// were edited with it or, for a date that was edited alone, with its nearest neighbour.
/// </remarks>
[Step("3.0", "221-notifications-exceptions")]
internal sealed class MessageExceptionsStep : IStep
{
    private const int Unrecorded = 256;

    /// <summary>The flags of <c>own_parts</c>. That of the day is missing, because all dates differ in it.</summary>
    private static readonly (int Flag, Func<Date, object?> Read)[] s_parts =
    [
        (1, date => (string?)date.Content?["origin"]),
        (2, date => (string?)date.Content?["summary"]),
        (4, date => (string?)date.Content?["body"]),
        (8, date => (string?)date.Content?["url"]),
        (16, date => (int?)date.Content?["urgency"] is 3),
        (64, date => date.Start.TimeOfDay),
        (128, date => date.End - date.Start.Date),
    ];

    public void Run(StoredData data)
    {
        var marked = data.Query($"SELECT DISTINCT series FROM push_message WHERE own_parts >= {Unrecorded}");
        data.Update("push_message", "id", "own_parts", marked.SelectMany(row => Convert(data, row["series"])));
    }

    private static IEnumerable<object?[]> Convert(StoredData data, object? series)
    {
        var rows = data.Query(
            """
            SELECT id, content, due, time_zone, edited_at, own_parts FROM push_message
            WHERE series = @series ORDER BY due
            """,
            new { series }
        );
        var dates = rows.ConvertAll(Date.From);
        var byEdit = dates.ToLookup(date => date.EditedAt);
        foreach (var (index, date) in dates.Index().Where(item => item.Item.OwnParts >= Unrecorded))
        {
            var neighbour = dates[..(index + 1)].FindLast(IsUsual) ?? dates.Find(IsUsual);
            List<Date> peers = neighbour is null ? dates : [.. byEdit[neighbour.EditedAt]];
            var differing = s_parts.Where(part => !Equals(part.Read(date), FindUsual(peers, dates, part.Read)));
            yield return [date.Id, (date.OwnParts - Unrecorded) | differing.Sum(part => part.Flag)];
        }

        bool IsUsual(Date date) => date.EditedAt is null || byEdit[date.EditedAt].Skip(1).Any();
    }

    /// <summary>Returns the most frequent value among the peers. The whole series decides a tie.</summary>
    private static object? FindUsual(List<Date> peers, List<Date> series, Func<Date, object?> read) =>
        peers
            .CountBy(date => new Value(read(date)))
            .OrderByDescending(item => item.Value)
            .ThenByDescending(item => series.Count(date => Equals(read(date), item.Key.Content)))
            .First()
            .Key.Content;

    /// <summary>Lets null be a key.</summary>
    private sealed record Value(object? Content);

    /// <param name="Start">The local time of sending, which a change of the clocks does not move.</param>
    private sealed record Date(
        string Id,
        JsonObject? Content,
        DateTime Start,
        DateTime? End,
        long? EditedAt,
        int OwnParts
    )
    {
        public static Date From(Row row)
        {
            var content = row.FindDocument("content");
            var zone = FindZone(row.Get<string?>("time_zone"));
            var validTo = (DateTimeOffset?)content?["validTo"];
            return new(
                row.Get<string>("id"),
                content,
                ToLocal(row.Get<DateTimeOffset>("due")),
                validTo is null ? null : ToLocal(validTo.Value),
                row.Get<long?>("edited_at"),
                row.Get<int>("own_parts")
            );

            DateTime ToLocal(DateTimeOffset time) => TimeZoneInfo.ConvertTime(time, zone).DateTime;
        }

        private static TimeZoneInfo FindZone(string? id) =>
            id is not null && TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : TimeZoneInfo.Utc;
    }
}
