using Actors.Privacy;

namespace Actors.Printing;

/// <summary>The addresses that got a confirmation code. They need not be the member's own.</summary>
internal sealed class UnconfirmedAddresses(Tables tables) : IMailHistory
{
    public IAsyncEnumerable<RecordedMail> ReadAsync(TextFilter filter, CancellationToken cancellationToken) =>
        ReadRowsAsync(cancellationToken).Select(row => new RecordedMail(row.Key) { At = row.CreatedAt });

    public async Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken)
    {
        var rows = ReadRowsAsync(cancellationToken).Where(row => addresses.Contains(row.Key));
        await foreach (var row in rows.WithCancellation(cancellationToken))
        {
            await tables.WriteAsync("DELETE FROM print_mail_code WHERE id = @Id", new { row.Id }, cancellationToken);
        }
    }

    private IAsyncEnumerable<CodeRow> ReadRowsAsync(CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<CodeRow>(last =>
                tables.ListAsync<CodeRow>(
                    "SELECT id, address, created_at FROM print_mail_code WHERE id > @after ORDER BY id LIMIT 1000",
                    new { after = last?.Id ?? 0 },
                    cancellationToken
                )
            )
            .SelectMany(page => page);

    private sealed record CodeRow(long Id, string Address, DateTimeOffset CreatedAt)
    {
        public string Key => MailAddresses.GetKey(Address);
    }
}
