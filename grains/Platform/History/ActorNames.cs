namespace Actors;

/// <summary>Reads the present names of the staff accounts and API keys that made changes.</summary>
public sealed class ActorNames(Tables tables)
{
    /// <summary>Returns a function that names each of these actors.</summary>
    public async Task<Func<Actor, NamedActor>> ReadAsync(IEnumerable<Actor> actors, CancellationToken cancellationToken)
    {
        var ids = actors.Select(actor => actor.Id).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        if (ids.Count > 0)
        {
            // Retention replaces the name of an API key with its ID.
            var rows = await tables.ListAsync<NameRow>(
                $"""
                SELECT id, name FROM staff_account WHERE id IN {tables.JsonValuesSql("@ids")}
                UNION ALL SELECT id, name FROM api_token WHERE id IN {tables.JsonValuesSql("@ids")} AND name <> id
                """,
                new { ids = ColumnTypes.ToJson(ids) },
                cancellationToken
            );
            names = rows.ToDictionary(row => row.Id, row => row.Name, StringComparer.Ordinal);
        }

        return actor => new(actor.Kind, actor.Name ?? names.GetValueOrDefault(actor.Id ?? ""), actor.Via);
    }

    private sealed record NameRow(string Id, string Name);
}
