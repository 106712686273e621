namespace Actors.Printing;

/// <summary>Updates the copies of a member's name in the help desk's file list and in personal printers.</summary>
public sealed class MemberNameCopies(Tables tables)
{
    public async Task UpdateAsync(PrintOwner old, NewMember member, CancellationToken cancellationToken)
    {
        var (files, printers) = await PrepareAsync(new() { [old.Id] = (old.Surname, member) }, cancellationToken);
        await tables.WriteAsync(GetUpdateSql("TRUE"), new { files, printers }, cancellationToken);
    }

    /// <summary>Returns the statements that store the result of <see cref="PrepareAsync"/>.</summary>
    internal string GetUpdateSql(string condition) =>
        $"""
            UPDATE print_file SET owner = item.owner, search_key = item.search_key
            FROM {tables.JsonRowsSql("@files", "id uuid, owner text, search_key text")}
            WHERE print_file.id = item.id AND {condition};
            UPDATE print_printer SET surname = item.surname
            FROM {tables.JsonRowsSql("@printers", "id text, surname text")}
            WHERE print_printer.id = item.id AND {condition}
            """;

    /// <summary>Returns the SQL parameters <c>@files</c> and <c>@printers</c> for changes by member ID.</summary>
    internal async Task<(string Files, string Printers)> PrepareAsync(
        Dictionary<long, (string OldSurname, NewMember New)> changes,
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
            .Where(printer => NameKey.AreSame(printer.Surname, changes[printer.Member].OldSurname))
            .Select(printer => new { printer.Id, changes[printer.Member].New.Surname });
        return (ColumnTypes.ToJson(renamedFiles), ColumnTypes.ToJson(renamedPrinters));
    }

    private sealed record FileRow(Guid Id, long Member, string Name);

    private sealed record PrinterRow(string Id, long Member, string Surname);
}
