using Actors.Mail;

namespace Actors.Storage;

/// <summary>Marks the account whose invitation, or reset link from an administrator, could not be emailed.</summary>
internal sealed class StaffLinkFailures : IMailFailureRecorder
{
    public SqlStatement Record(string mailId, SqlStatement condition) =>
        StaffLink.FindHash(mailId) is { } hash
            ? new SqlStatement(
                """
                UPDATE staff_account SET mail_failed = TRUE
                WHERE id IN (SELECT account_id FROM staff_link WHERE hash = @hash AND issued_by <> '')
                  AND EXISTS @condition
                """,
                new { hash, condition }
            )
            : SqlStatement.None;
}
