namespace Actors.Tallying.Attendees;

/// <summary>Reads the <see cref="AttendeeTexts"/> of all listed attendees from their tickets again.</summary>
internal static class AttendeeNameRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("attendee-names", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<ChangedRow>(async last =>
            await tables.ListAsync<ChangedRow>(
                $"""
                SELECT {CertificateRow.Columns}, change FROM tally_certificate
                WHERE (campaign, change) > (@campaign, @change) AND NOT erased
                ORDER BY campaign, change LIMIT {PageSize}
                """,
                new { campaign = last?.Campaign ?? "", change = last?.Change ?? 0 }
            )
        );
        await foreach (var page in pages)
        {
            var tickets = page.Select(row => row.ToCertificateOrNull()).OfType<CertificateInfo>();
            await tables.UpdateAsync(
                "tally_attendee",
                "certificate uuid",
                "name text, email text, name_key text, surname_key text, search_key text",
                tickets.Select(ticket => AttendeeTexts.From(new Attendee(ticket, [])))
            );
        }
    }

    private sealed record ChangedRow(long Change) : CertificateRow;
}
