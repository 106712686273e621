namespace Actors.Tallying.Ticketing;

/// <summary>Stores the fingerprints of what the last import read for each certificate.</summary>
/// <remarks>They are a column of the certificate's row, so that they are erased and deleted with it.</remarks>
public sealed class ImportBaselineStore(Tables tables, TimeProvider time)
{
    public const string BlockedKey = "blocked";
    public const string IdentityKey = "identity";

    private const int RowsPerRead = 5_000;

    /// <summary>Returns whether the last import read a status that blocks the ticket.</summary>
    internal static bool HasBlock(string? baseline) =>
        baseline is not null && ColumnTypes.FromJson<Dictionary<string, string>>(baseline).ContainsKey(BlockedKey);

    /// <summary>Returns the SQL for what an erasure keeps: the hash with which imports recognise the row.</summary>
    internal static string GetErasedSql(Tables database)
    {
        var baseline = $"CAST(tally_certificate.import_baseline AS {(database.IsPostgres ? "json" : "text")})";
        return $$"""'{"{{IdentityKey}}":"' || ({{baseline}} ->> '{{IdentityKey}}') || '"}'""";
    }

    /// <summary>Returns the baselines of a campaign, by certificate.</summary>
    public async Task<Dictionary<Guid, string>> ListAsync(string campaign, CancellationToken cancellationToken)
    {
        var baselines = new Dictionary<Guid, string>();
        var after = 0L;
        while (true)
        {
            var page = await tables.ListAsync<BaselineRow>(
                $"""
                SELECT certificate, change, import_baseline FROM tally_certificate
                WHERE campaign = @campaign AND change > @after AND import_baseline IS NOT NULL
                ORDER BY change LIMIT {RowsPerRead}
                """,
                new { campaign, after },
                cancellationToken
            );
            foreach (var row in page)
            {
                baselines[row.Certificate] = row.ImportBaseline;
                after = row.Change;
            }

            if (page.Length < RowsPerRead)
            {
                return baselines;
            }
        }
    }

    /// <summary>Replaces the baselines of certificates. Erased and unknown certificates are skipped.</summary>
    public async Task SaveAsync(IReadOnlyDictionary<Guid, string> baselines, CancellationToken cancellationToken)
    {
        if (baselines.Count == 0)
        {
            return;
        }

        // Every writer of certificates locks the counter first, which prevents deadlocks between their batches.
        await tables.WriteAsync(
            $"""
            {TallyCounters.Certificates.AdvanceSql};
            UPDATE tally_certificate SET import_baseline = item.baseline
            FROM {tables.JsonRowsSql("@rows", "wanted uuid, baseline text")}
            WHERE certificate = item.wanted AND NOT erased
            """,
            new
            {
                now = LogPositionCounter.GetPositionAt(time.GetUtcNow()),
                count = 1L,
                rows = ColumnTypes.ToJson(baselines.Select(pair => new { wanted = pair.Key, baseline = pair.Value })),
            },
            cancellationToken
        );
    }

    private sealed record BaselineRow(Guid Certificate, long Change, string ImportBaseline);
}
