namespace Actors.Storage;

/// <summary>Lets a <see cref="Rebuild"/> read grain state, because no grain runs during an upgrade.</summary>
public static class RebuildStateExtensions
{
    /// <summary>Returns a state that is never encrypted, or null if the grain has stored none.</summary>
    /// <param name="key">The grain's key, with its prefix.</param>
    public static async Task<T?> FindStateAsync<T>(this RebuildTables tables, string name, string key)
        where T : class
    {
        var state = ComparedTable.ForState(name);
        var payloads = await tables.ListAsync<string>(
            $"SELECT payload FROM {state.Source} WHERE {state.Filter} AND key = @key AND payload IS NOT NULL",
            new { key }
        );
        return payloads is [var payload] ? new JsonStateSerializer().Deserialize<T>(new BinaryData(payload)) : null;
    }
}
