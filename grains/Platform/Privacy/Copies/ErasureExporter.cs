namespace Actors.Privacy;

/// <summary>Lists the erasures in a form that can be kept outside the database, for a later restore.</summary>
public sealed class ErasureExporter(Tables tables, IEnumerable<IPersonalDataHandler> handlers) : IErasureSource
{
    private const int PageSize = 1_000;

    /// <summary>Returns all erasures, including pending ones. An ID that names a person is only hashed.</summary>
    /// <remarks>The list is still personal data: a known address can be tested against its hashes.</remarks>
    public async Task<IReadOnlyList<KnownErasure>> ListAsync(CancellationToken cancellationToken)
    {
        var kindsWithAnonymousIds = handlers
            .Where(handler => !handler.HasPersonalIds)
            .Select(handler => handler.Kind)
            .ToHashSet(StringComparer.Ordinal);
        var installation = (await InstallationIdentity.ReadAsync(tables, cancellationToken)).Reference;
        var erasures = new List<KnownErasure>();
        ImmutableArray<ErasureRow> page;
        do
        {
            var last = erasures.LastOrDefault();
            page = await tables.ListAsync<ErasureRow>(
                $"""
                SELECT kind, fingerprint, record_id, requested_at FROM erasure
                WHERE (kind, fingerprint) > (@kind, @fingerprint) AND NOT {ErasureStore.IsRefusedSql}
                ORDER BY kind, fingerprint LIMIT {PageSize}
                """,
                new { kind = last?.Kind ?? "", fingerprint = last?.Fingerprint ?? "" },
                cancellationToken
            );
            foreach (var row in page)
            {
                var recordId = kindsWithAnonymousIds.Contains(row.Kind) ? row.RecordId : null;
                erasures.Add(new(row.Kind, row.Fingerprint, row.RequestedAt, recordId) { Installation = installation });
            }
        } while (page.Length == PageSize);

        return erasures;
    }

    /// <summary>Returns a value that changes with every request.</summary>
    internal ValueTask<ListVersion?> ReadVersionAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<ListVersion>(
            "SELECT count(*) AS count, max(requested_at) AS latest FROM erasure",
            parameters: null,
            cancellationToken
        );

    internal sealed record ListVersion(long Count, long? Latest);

    private sealed record ErasureRow(string Kind, string Fingerprint, string? RecordId, DateTimeOffset RequestedAt);
}
