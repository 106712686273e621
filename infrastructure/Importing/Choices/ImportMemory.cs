namespace Actors.Importing;

/// <summary>Stores the choices of finished imports, so that the console can propose them again.</summary>
/// <remarks>Of two imports that finish at the same moment, one may be forgotten. That only costs a proposal.</remarks>
public sealed class ImportMemory(Tables tables, TimeProvider time)
{
    /// <summary>A list can be made of several files, and an undo goes back to the choices before it.</summary>
    private const int MaxImports = 10;
    private const int MaxOtherCampaigns = 50;

    /// <param name="mayUseCampaign">Returns whether the user may see the choices made in another campaign.</param>
    public async Task<EarlierImports> LoadAsync(
        ImportTarget target,
        Func<string, bool> mayUseCampaign,
        CancellationToken cancellationToken
    )
    {
        var others = await tables.ListAsync<ChoicesRow>(
            $"""
            SELECT campaign, choices FROM import_choices WHERE kind = @Kind AND campaign <> @Campaign
            ORDER BY updated_at DESC, campaign LIMIT {MaxOtherCampaigns}
            """,
            target,
            cancellationToken
        );
        return new EarlierImports(
            await ListAsync(target, cancellationToken),
            [.. others.Where(row => mayUseCampaign(row.Campaign)).SelectMany(row => Parse(row.Choices))]
        );
    }

    /// <param name="id">The ID by which an undo forgets the choices.</param>
    public async Task RememberAsync(
        ImportTarget target,
        Guid id,
        ImportTable table,
        IEnumerable<ImportQuestion> questions
    )
    {
        var imports = await ListAsync(target, CancellationToken.None);
        var previous = imports.Find(import => import.HasLayoutOf(table));
        var latest = RememberedImport.Create(id, table, questions, previous);
        await SaveAsync(target, imports.Prepend(latest).Take(MaxImports));
    }

    public async Task ForgetAsync(ImportTarget target, Guid id)
    {
        var imports = await ListAsync(target, CancellationToken.None);
        if (imports.RemoveAll(import => import.Id == id) > 0)
        {
            await SaveAsync(target, imports);
        }
    }

    /// <summary>Deletes the choices of all imports into a campaign.</summary>
    public async Task ForgetCampaignAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM import_choices WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    private static List<RememberedImport> Parse(string? choices) =>
        JsonSerializer.Deserialize<List<RememberedImport>>(choices ?? "[]")!;

    private async Task<List<RememberedImport>> ListAsync(ImportTarget target, CancellationToken cancellationToken) =>
        Parse(
            await tables.FindAsync<string>(
                "SELECT choices FROM import_choices WHERE campaign = @Campaign AND kind = @Kind",
                target,
                cancellationToken
            )
        );

    private async Task SaveAsync(ImportTarget target, IEnumerable<RememberedImport> imports) =>
        await tables.WriteAsync(
            """
            INSERT INTO import_choices (campaign, kind, choices, updated_at) VALUES (@Campaign, @Kind, @choices, @now)
            ON CONFLICT (campaign, kind) DO UPDATE SET choices = excluded.choices, updated_at = excluded.updated_at
            """,
            new
            {
                target.Campaign,
                target.Kind,
                choices = JsonSerializer.Serialize(imports),
                now = time.GetUtcNow(),
            },
            CancellationToken.None
        );

    private sealed record ChoicesRow(string Campaign, string Choices);
}
