namespace Actors.Printing;

/// <summary>Stores where Actors began to read the print mailbox.</summary>
/// <remarks>Only the current mailbox is stored, because an earlier one may have received other mail since.</remarks>
public sealed class MailboxStartStore(Tables tables)
{
    public ValueTask<MailboxStart?> FindAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<MailboxStart>(
            "SELECT account, uid_validity, last_foreign_uid, connected_at FROM print_mailbox",
            parameters: null,
            cancellationToken
        );

    public async Task SaveAsync(MailboxStart start, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_mailbox (id, account, uid_validity, last_foreign_uid, connected_at)
            VALUES (1, @Account, @UidValidity, @LastForeignUid, @ConnectedAt)
            ON CONFLICT (id) DO UPDATE SET account = excluded.account, uid_validity = excluded.uid_validity,
              last_foreign_uid = excluded.last_foreign_uid, connected_at = excluded.connected_at
            """,
            start,
            cancellationToken
        );
}
