namespace Actors.Api.Tallying.Sources;

/// <summary>Chooses which of several equal tickets a lower quantity cancels: blocked ones, then unused ones.</summary>
internal sealed class SpareTickets(TicketUsageStore usages)
{
    private const int TicketsPerRead = 1_000;

    /// <summary>Exchanges tickets between the spare rows and the valid rows of the same identity and type.</summary>
    public async Task KeepUsedAsync(
        string slug,
        List<PersonRow> rows,
        List<PersonRow> spares,
        CancellationToken cancellationToken
    )
    {
        if (spares.Count == 0)
        {
            return;
        }

        var groups = rows.Where(row => row is { IsValidInShop: true, HasUniqueKey: false, Result.Problem: null })
            .Where(row => row.ExistingCertificate is { Revoked: false, Erased: false })
            .Concat(spares)
            .GroupBy(row => (row.IdentityWithoutNumber, row.ExistingCertificate!.Type))
            .Where(same => same.Any(row => !row.IsValidInShop))
            .ToList();
        var used = new HashSet<Guid>();
        foreach (var ids in groups.SelectMany(same => same, (_, row) => row.CertificateId).Chunk(TicketsPerRead))
        {
            var found = await usages.ReadAsync(slug, ids, cancellationToken);
            used.UnionWith(found.Keys.Where(id => found[id].Passages > 0));
        }

        foreach (var same in groups)
        {
            var tickets = same.Select(row => row.ExistingCertificate!)
                .OrderBy(ticket => (ticket.Blocked, !used.Contains(ticket.Id)))
                .ToList();
            var kept = tickets.Take(same.Count(row => row.IsValidInShop)).Select(ticket => ticket.Id).ToHashSet();
            var misplaced = same.Where(row => row.IsValidInShop != kept.Contains(row.CertificateId))
                .ToLookup(row => row.IsValidInShop);
            foreach (var (row, spare) in misplaced[true].Zip(misplaced[false]))
            {
                (row.ExistingCertificate, spare.ExistingCertificate) = (
                    spare.ExistingCertificate,
                    row.ExistingCertificate
                );
                (row.CertificateId, spare.CertificateId) = (spare.CertificateId, row.CertificateId);
            }
        }
    }
}
