namespace Actors.Tallying.Common;

/// <summary>Passes a list of UUIDs to a <see cref="SqlStatement"/>, as in <c>certificate IN @ids</c>.</summary>
internal static class SqlIds
{
    public static SqlStatement SelectIds(this Tables tables, IEnumerable<Guid> ids) =>
        new(
            $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}",
            new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) }
        );
}
