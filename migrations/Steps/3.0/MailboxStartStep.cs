namespace Actors.Migrations;

/// <summary>
/// Adds the record of where Actors began to read the print mailbox. If a member prints by email, a row without an
/// account lets Actors still answer the emails that arrive during the upgrade.
/// </summary>
[Step("3.0", "400-printing-mailbox-start")]
internal sealed class MailboxStartStep : IStep
{
    public void Run(StoredData data)
    {
        data.Execute(
            """
            CREATE TABLE print_mailbox (
              id               integer NOT NULL PRIMARY KEY,
              account          text,
              uid_validity     bigint  NOT NULL,
              last_foreign_uid bigint  NOT NULL,
              connected_at     bigint  NOT NULL
            )
            """
        );
        data.Execute(
            """
            INSERT INTO print_mailbox (id, uid_validity, last_foreign_uid, connected_at)
            SELECT 1, 0, 0, @now WHERE EXISTS (SELECT 1 FROM print_printer WHERE mail IS NOT NULL)
            """,
            new { now = data.Now }
        );
    }
}
