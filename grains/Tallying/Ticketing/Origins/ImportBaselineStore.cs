namespace Actors.Tallying.Ticketing;

/// <summary>Stores for each certificate the fingerprints of what the last import read, and its values before.</summary>
/// <remarks>They are columns of the certificate's row, so that they are erased and deleted with it.</remarks>
public sealed class ImportBaselineStore(Tables tables, TimeProvider time)
{
    public const string BlockedKey = "blocked";
    public const string IdentityKey = "identity";

    /// <summary>Returns whether the last import read a status that blocks the ticket.</summary>
    internal static bool HasBlock(string? baseline) =>
        baseline is not null && ColumnTypes.FromJson<Dictionary<string, string>>(baseline).ContainsKey(BlockedKey);

    /// <summary>Returns the SQL for what an erasure keeps: the hash with which imports recognise the row.</summary>
    internal static string GetErasedSql(Tables database) =>
        $$"""'{"{{IdentityKey}}":"' || {{GetIdentitySql(database)}} || '"}'""";

    /// <summary>Returns the hashed identity, as the index <c>tally_certificate_identity</c> has it.</summary>
    internal static string GetIdentitySql(Tables database) =>
        $"(CAST(tally_certificate.import_baseline AS {(database.IsPostgres ? "json" : "text")}) ->> '{IdentityKey}')";

    /// <summary>Replaces the baselines of certificates. Erased and unknown certificates are skipped.</summary>
    public async Task SaveAsync(IReadOnlyDictionary<Guid, string> baselines, CancellationToken cancellationToken)
    {
        if (baselines.Count == 0)
        {
            return;
        }

        var rows = baselines.Select(pair => new { wanted = pair.Key, baseline = pair.Value });
        var update = new SqlStatement(
            $"""
            UPDATE tally_certificate SET import_baseline = item.baseline
            FROM {tables.JsonRowsSql("@rows", "wanted uuid, baseline text")}
            WHERE certificate = item.wanted AND NOT erased
            """,
            new { rows = ColumnTypes.ToJson(rows) }
        );
        await tables.WriteAsync(WithLock(update), cancellationToken);
    }

    /// <summary>Returns the statements that store tickets' old values, unless the import has stored some.</summary>
    /// <param name="onlyIf">A query that has a row while the import can be undone.</param>
    internal SqlStatement[] SaveOldValues(Guid importId, IEnumerable<TicketBeforeImport> changed, SqlStatement onlyIf)
    {
        var rows = changed.Select(before => new
        {
            Wanted = before.Usage.Ticket.Id,
            Former = ColumnTypes.ToJson(before),
        });
        var update = new SqlStatement(
            $"""
            UPDATE tally_certificate SET import_id = @importId, before_import = item.former
            FROM {tables.JsonRowsSql("@rows", "wanted uuid, former text")}
            WHERE certificate = item.wanted AND NOT erased AND (import_id IS NULL OR import_id <> @importId)
              AND EXISTS @onlyIf
            """,
            new
            {
                importId,
                rows = ColumnTypes.ToJson(rows),
                onlyIf,
            }
        );
        return WithLock(update);
    }

    /// <summary>Returns the statements that put back tickets' baselines, and forget their old values.</summary>
    internal SqlStatement[] Restore(Guid importId, IEnumerable<TicketUsage> before)
    {
        var rows = before.Select(usage => new { Wanted = usage.Ticket.Id, usage.Baseline });
        var update = new SqlStatement(
            $"""
            UPDATE tally_certificate SET import_baseline = item.baseline, import_id = NULL, before_import = NULL
            FROM {tables.JsonRowsSql("@rows", "wanted uuid, baseline text")}
            WHERE certificate = item.wanted AND NOT erased AND coalesce(import_id = @importId, FALSE)
            """,
            new { importId, rows = ColumnTypes.ToJson(rows) }
        );
        return WithLock(update);
    }

    /// <summary>Returns the statements that forget the old values of the certificates that a query selects.</summary>
    internal SqlStatement[] ForgetOldValues(SqlStatement certificates) =>
        WithLock(
            new(
                "UPDATE tally_certificate SET import_id = NULL, before_import = NULL WHERE certificate IN @certificates",
                new { certificates }
            )
        );

    /// <summary>Every writer of certificates locks the counter first, which prevents deadlocks between them.</summary>
    private SqlStatement[] WithLock(SqlStatement update) =>
        [TallyCounters.Certificates.Advance(time.GetUtcNow()), update];
}
