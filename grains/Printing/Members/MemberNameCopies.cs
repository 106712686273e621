namespace Actors.Printing;

/// <summary>Updates the copies of a member's name in the help desk's file list and in personal printers.</summary>
/// <remarks>print-api's route does not use this class, because it can give a member's ID to another person.</remarks>
public sealed class MemberNameCopies(Tables tables)
{
    public async Task UpdateAsync(
        IEnumerable<(PrintOwner Old, NewMember New)> changes,
        CancellationToken cancellationToken
    )
    {
        foreach (var batch in changes.DistinctBy(change => change.Old.Id).Chunk(500))
        {
            await UpdateBatchAsync(batch.ToDictionary(change => change.Old.Id), cancellationToken);
        }
    }

    private async Task UpdateBatchAsync(
        Dictionary<long, (PrintOwner Old, NewMember New)> changes,
        CancellationToken cancellationToken
    )
    {
        var ids = new { rows = ColumnTypes.ToJson(changes.Keys.Select(id => new { id })) };
        var isChangedSql = $"member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})";
        var files = await tables.ListAsync<FileRow>(
            $"""
            SELECT id, member, name FROM print_file JOIN print_file_expiry USING (pin, expires_at)
            WHERE {isChangedSql}
            """,
            ids,
            cancellationToken
        );
        var printers = await tables.ListAsync<PrinterRow>(
            $"SELECT id, member, surname FROM print_printer WHERE {isChangedSql}",
            ids,
            cancellationToken
        );
        var renamedFiles = files.Select(file =>
        {
            var (surname, union, student) = changes[file.Member].New;
            return new
            {
                file.Id,
                Owner = MemberDirectory.GetDisplayName(new(file.Member, surname, union, student)),
                SearchKey = PrintFileList.GetSearchKey(surname, file.Name),
            };
        });

        // A printer with another surname belongs to an earlier holder of the number, and must stay unusable.
        var renamedPrinters = printers
            .Where(printer => NameKey.AreSame(printer.Surname, changes[printer.Member].Old.Surname))
            .Select(printer => new { printer.Id, changes[printer.Member].New.Surname });
        await tables.WriteAsync(
            $"""
            UPDATE print_file SET owner = item.owner, search_key = item.search_key
            FROM {tables.JsonRowsSql("@files", "id uuid, owner text, search_key text")} WHERE print_file.id = item.id;
            UPDATE print_printer SET surname = item.surname
            FROM {tables.JsonRowsSql("@printers", "id text, surname text")} WHERE print_printer.id = item.id
            """,
            new { files = ColumnTypes.ToJson(renamedFiles), printers = ColumnTypes.ToJson(renamedPrinters) },
            cancellationToken
        );
    }

    private sealed record FileRow(Guid Id, long Member, string Name);

    private sealed record PrinterRow(string Id, long Member, string Surname);
}
