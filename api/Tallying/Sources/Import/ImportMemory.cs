using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Remembers the choices of a campaign's imports, so that the console can propose them again.</summary>
internal sealed class ImportMemory(ImportProgressStore store, CampaignActions actions)
{
    /// <summary>An event can have several lists, and an undo goes back to the choices before it.</summary>
    private const int MaxImports = 10;

    /// <summary>Returns the table with the choices of the last such file, or null if there are none.</summary>
    public async Task<ImportTable?> RecallAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var imports = await ListAsync(slug, cancellationToken);
        var sameLayout = imports.Find(import => import.HasLayoutOf(table));
        return (table.HeaderLine == 0 ? sameLayout : sameLayout ?? imports.FirstOrDefault())?.ApplyTo(table);
    }

    public async Task RememberAsync(string slug, RememberedImport import) =>
        await SaveAsync(slug, (await ListAsync(slug, CancellationToken.None)).Prepend(import).Take(MaxImports));

    public async Task ForgetAsync(string slug, Guid id) =>
        await SaveAsync(slug, (await ListAsync(slug, CancellationToken.None)).Where(import => import.Id != id));

    private async Task<List<RememberedImport>> ListAsync(string slug, CancellationToken cancellationToken) =>
        JsonSerializer.Deserialize<List<RememberedImport>>(
            await store.FindChoicesAsync(slug, cancellationToken) ?? "[]"
        )!;

    private Task SaveAsync(string slug, IEnumerable<RememberedImport> imports) =>
        store.SaveChoicesAsync(slug, JsonSerializer.Serialize(imports), CancellationToken.None);
}
