namespace Actors.Tallying.Sources;

/// <summary>Stores what each campaign's latest import did, so that it can be undone.</summary>
public sealed class ImportJournalStore(Tables tables, ImportBaselineStore baselines, TimeProvider time)
{
    /// <summary>Long enough to notice a mistake after a weekend, and short for a copy of personal data.</summary>
    public const int RetentionDays = 7;

    private const string IsObsoleteSql =
        "import_id IS NOT NULL AND import_id NOT IN (SELECT id FROM tally_import_journal)";

    private static readonly string s_isExpiredSql =
        $"started_at <= @Cutoff AND NOT {CampaignLifecycleStore.IsKeptSql("campaign")}";

    private DateTimeOffset Cutoff => time.GetUtcNow().AddDays(-RetentionDays);

    /// <summary>Returns the latest import, unless it has expired.</summary>
    public ValueTask<RecordedImport?> FindAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"""
            SELECT id, started_at, state, settings, resume_key FROM tally_import_journal
            WHERE campaign = @campaign AND NOT ({s_isExpiredSql})
            """,
            new
            {
                campaign,
                Cutoff,
                now = time.GetUtcNow(),
            },
            (JournalRow row) =>
                new RecordedImport(
                    row.Id,
                    row.StartedAt,
                    row.State,
                    ColumnTypes.FromJson<ImportedSettings>(row.Settings),
                    row.ResumeKey
                ),
            cancellationToken
        );

    /// <summary>Records a new import in place of the previous one.</summary>
    public async Task StartAsync(
        string campaign,
        Guid id,
        ImportedSettings settings,
        string resumeKey,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_import_journal (campaign, id, started_at, state, settings, resume_key)
            VALUES (@campaign, @id, @now, {(int)ImportState.Applied}, @settings, @resumeKey)
            ON CONFLICT (campaign) DO UPDATE SET (id, started_at, state, settings, resume_key)
              = (excluded.id, excluded.started_at, excluded.state, excluded.settings, excluded.resume_key)
            """,
            new
            {
                campaign,
                id,
                now = time.GetUtcNow(),
                settings = ColumnTypes.ToJson(settings),
                resumeKey,
            },
            cancellationToken
        );

    /// <summary>Records what a batch is about to do. A resumed import keeps the first old values.</summary>
    public async Task AddBatchAsync(
        string campaign,
        Guid id,
        IEnumerable<Guid> added,
        IEnumerable<TicketBeforeImport> changed,
        CancellationToken cancellationToken
    )
    {
        var latest = new SqlStatement(
            "SELECT 1 FROM tally_import_journal WHERE campaign = @campaign AND id = @id",
            new { campaign, id }
        );
        var addBatch = new SqlStatement(
            """
            INSERT INTO tally_import_batch (campaign, import_id, certificates)
            SELECT @campaign, @id, @added WHERE @added <> '[]' AND EXISTS @latest
            """,
            new
            {
                campaign,
                id,
                added = ColumnTypes.ToJson(added),
                latest,
            }
        );
        await tables.WriteAsync([.. baselines.SaveOldValues(id, changed, latest), addBatch], cancellationToken);
    }

    public async Task FinishAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_import_journal SET resume_key = NULL WHERE id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Sets the state. Only an import that is still being undone can become undone.</summary>
    public async Task SetStateAsync(Guid id, ImportState state, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_import_journal SET state = @state
            WHERE id = @id AND (state = {(int)ImportState.Undoing} OR @state <> {(int)ImportState.Undone})
            """,
            new { id, state = (int)state },
            cancellationToken
        );

    /// <summary>Returns the tickets that the import has added, or was about to add.</summary>
    public async Task<List<Guid>> ListAddedAsync(Guid id, CancellationToken cancellationToken)
    {
        var batches = await tables.ListAsync<string>(
            "SELECT certificates FROM tally_import_batch WHERE import_id = @id ORDER BY number",
            new { id },
            cancellationToken
        );
        return [.. batches.SelectMany(ColumnTypes.FromJson<Guid[]>).Distinct()];
    }

    /// <summary>Returns the existing tickets that the import has changed, or was about to change.</summary>
    public ValueTask<ImmutableArray<Guid>> ListChangedAsync(Guid id, CancellationToken cancellationToken) =>
        tables.ListAsync<Guid>(
            "SELECT certificate FROM tally_certificate WHERE import_id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Puts back the baselines of undone tickets, and forgets their old values.</summary>
    public async Task SettleAsync(Guid id, IEnumerable<TicketUsage> before, CancellationToken cancellationToken) =>
        await tables.WriteAsync(baselines.Restore(id, before), cancellationToken);

    /// <summary>Deletes what is stored about imports that have expired, or are no longer the latest.</summary>
    public async Task DeleteObsoleteAsync(CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            $"""
            DELETE FROM tally_import_journal WHERE {s_isExpiredSql};
            DELETE FROM tally_import_batch WHERE {IsObsoleteSql}
            """,
            new { Cutoff, now = time.GetUtcNow() },
            cancellationToken
        );
        const string FromObsolete = $"FROM tally_certificate WHERE {IsObsoleteSql}";
        while (await tables.FindAsync<bool>($"SELECT 1 {FromObsolete} LIMIT 1", parameters: null, cancellationToken))
        {
            var batch = new SqlStatement($"SELECT certificate {FromObsolete} LIMIT {BulkWriteSize.Small}");
            await tables.WriteAsync(baselines.ForgetOldValues(batch), cancellationToken);
        }
    }

    private sealed record JournalRow(
        Guid Id,
        DateTimeOffset StartedAt,
        ImportState State,
        string Settings,
        string? ResumeKey
    );
}
