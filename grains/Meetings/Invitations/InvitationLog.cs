namespace Actors.Meetings;

/// <summary>Knows what became of the latest invitation or cancellation of each personal link.</summary>
/// <remarks>
/// The mail queue has the details for a while. A failure is kept here for as long as the link, or until the link has a
/// later email.
/// </remarks>
public sealed class InvitationLog(Tables tables) : IMailFailureRecorder
{
    private const string RowColumns = "link integer, mail_id text, is_host integer, is_listed integer";

    /// <summary>Returns the delivery statuses of a meeting's links. Emails that were sent long ago are omitted.</summary>
    public async Task<IReadOnlyList<InvitationMailStatus>> ListAsync(Guid meeting, CancellationToken cancellationToken)
    {
        // Mail IDs have the form meeting-{guid}-{link}-{created}-{sequence}>{recipient}. Sort by length first, so that
        // sequence 10 counts as later than 9. Each link's latest email then comes first.
        var mails = await tables.ListAsync<MailRow>(
            """
            SELECT id, state, last_error, next_attempt_at AS finished_at FROM mail WHERE id > @first AND id < @last
            ORDER BY length(id) DESC, id DESC LIMIT 10000
            """,
            new { first = $"meeting-{meeting:N}-", last = $"meeting-{meeting:N}." },
            cancellationToken
        );
        var failures = await tables.ListAsync<FailureRow>(
            """
            SELECT invitation.link, invitation.mail_id, person.email
            FROM meeting_invitation invitation
              JOIN meeting_record person ON person.meeting = @meeting AND person.link = invitation.link
            WHERE invitation.meeting = @id AND invitation.has_failed AND person.email IS NOT NULL
            ORDER BY invitation.link
            """,
            new { meeting, id = $"{meeting:D}" },
            cancellationToken
        );
        var knownIds = mails.Select(row => row.Id.Split('>')[0]).ToHashSet(StringComparer.Ordinal);
        var forgotten =
            from row in failures
            where !knownIds.Contains(row.MailId)
            select new InvitationMailStatus($"{row.Link}", row.Email, MailState.Failed, Error: null);
        var known =
            from row in mails
            let parts = row.Id.Split('>')
            where InvitationSender.FindSequence(parts[0]) is not null
            select new InvitationMailStatus(
                parts[0].Split('-')[2],
                parts[1],
                row.State,
                row.LastError,
                row.State is MailState.Sent ? row.FinishedAt : null
            );
        return [.. forgotten.Concat(known).DistinctBy(mail => mail.LinkNumber, StringComparer.Ordinal)];
    }

    SqlStatement IMailFailureRecorder.Record(string mailId, SqlStatement condition) =>
        InvitationSender.FindMeeting(mailId) is { } meeting
            ? new SqlStatement(
                """
                UPDATE meeting_invitation SET has_failed = TRUE
                WHERE meeting = @id AND mail_id = @mailId AND EXISTS @condition
                """,
                new
                {
                    id = $"{meeting:D}",
                    mailId,
                    condition,
                }
            )
            : SqlStatement.None;

    /// <summary>Notes each link's latest email. Run it before that email is queued.</summary>
    /// <param name="listed">The links whose holders the list of meetings shows.</param>
    internal SqlStatement Save(Guid meeting, IEnumerable<StoredLink> links, IEnumerable<StoredLink> listed)
    {
        var listedNumbers = listed.Select(link => link.Number).ToHashSet();
        var rows =
            from link in links
            where link.Invited is not null
            select new
            {
                Link = link.Number,
                MailId = $"{InvitationSender.GetMailIdPrefix(meeting, link.Number, link.Created)}{link.Sequence}",
                IsHost = link.Content.Role is MeetingRole.Agent ? 1 : 0,
                IsListed = listedNumbers.Contains(link.Number) ? 1 : 0,
            };
        return new(
            $"""
            DELETE FROM meeting_invitation
            WHERE meeting = @id AND mail_id NOT IN (SELECT item.mail_id FROM {tables.JsonRowsSql("@rows", RowColumns)});
            INSERT INTO meeting_invitation (meeting, link, mail_id, is_host, is_listed, has_failed)
            SELECT @id, item.link, item.mail_id, item.is_host = 1, item.is_listed = 1, FALSE
            FROM {tables.JsonRowsSql("@rows", RowColumns)}
            WHERE true
            ON CONFLICT (meeting, link) {Tables.UpdateIfChangedSql("meeting_invitation", "is_listed boolean")}
            """,
            new { id = $"{meeting:D}", rows = ColumnTypes.ToJson(rows) }
        );
    }

    private sealed record MailRow(string Id, MailState State, string? LastError, DateTimeOffset FinishedAt);

    private sealed record FailureRow(int Link, string MailId, string Email);
}
