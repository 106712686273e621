namespace Actors.Printing;

/// <summary>
/// Reads the surnames under which members appear in the audit log, whose events have targets such as
/// <c>member 7 MARTIN: +5 sheets</c>. They include former surnames, and members whom an import or retention removed.
/// </summary>
internal sealed class MemberAuditNames(Tables tables)
{
    /// <summary>Returns the distinct pairs of ID and surname. The audit log has no member numbers.</summary>
    public async Task<HashSet<PrintOwner>> ListAsync(CancellationToken cancellationToken)
    {
        var names = new HashSet<PrintOwner>();
        var page = await ReadPageAsync(after: long.MinValue, cancellationToken);
        while (!page.IsEmpty)
        {
            names.UnionWith(page.Select(row => Parse(row.About)).OfType<PrintOwner>());
            page = await ReadPageAsync(page[^1].Id, cancellationToken);
        }

        return names;
    }

    private static PrintOwner? Parse(string about)
    {
        if (
            about.Split(' ', 3) is not [_, var digits, var rest]
            || !long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
        )
        {
            return null;
        }

        var surname = rest.Split(": ")[0];
        return surname.Length == 0 ? null : new PrintOwner(id, surname, UnionNumber: null, StudentNumber: null);
    }

    /// <summary>The condition must be identical to that of the index <c>audit_event_member</c>.</summary>
    private ValueTask<ImmutableArray<AuditRow>> ReadPageAsync(long after, CancellationToken cancellationToken) =>
        tables.ListAsync<AuditRow>(
            """
            SELECT id, about FROM audit_event WHERE substr(about, 1, 7) = 'member ' AND id > @after
            ORDER BY id LIMIT 5000
            """,
            new { after },
            cancellationToken
        );

    private sealed record AuditRow(long Id, string About);
}
