namespace Actors.Tallying.Outbox;

/// <summary>
/// Reads what a <see cref="MailingForecast"/> needs: the waiting emails of all mailings, and their pace.
/// </summary>
public sealed class MailingForecaster(Tables tables, MailThrottle throttle)
{
    private static readonly string s_isWaiting =
        $"m.state IN ({(int)OutboxState.Requested}, {(int)OutboxState.Queued})";

    public async Task<MailingForecast> ReadAsync(CancellationToken cancellationToken)
    {
        if (await throttle.FindPaceAsync(cancellationToken) is not { } pace)
        {
            return new(pace: null, []);
        }

        var tickets = await tables.ListAsync(
            $"""
            SELECT m.campaign AS name, count(DISTINCT m.recipient) AS emails FROM tally_outbox m
            WHERE {OutboxSql.IsTicketMail} AND {s_isWaiting} GROUP BY m.campaign
            """,
            parameters: null,
            (CountRow row) => new WaitingEmails(TallyingMailings.OfTickets(row.Name), row.Emails),
            cancellationToken
        );
        var messages = await tables.ListAsync(
            $"""
            SELECT l.id, l.campaign, (SELECT count(DISTINCT m.recipient) FROM tally_outbox m
              WHERE m.message = l.id AND {s_isWaiting}) AS emails
            FROM tally_message l WHERE {OutboxConditions.IsReleased}
              AND EXISTS (SELECT 1 FROM tally_outbox m WHERE m.message = l.id AND {s_isWaiting})
            ORDER BY l.created_at
            """,
            parameters: null,
            (MessageRow row) => new WaitingEmails(TallyingMailings.OfMessages(row.Campaign), row.Emails, row.Id),
            cancellationToken
        );

        // Other modules put their whole mailings into the mail queue.
        var queued = await tables.ListAsync(
            $"""
            SELECT mailing AS name, count(*) AS emails FROM mail
            WHERE state = {(int)MailState.Queued} AND expires_at IS NULL AND mailing > '' GROUP BY mailing
            """,
            parameters: null,
            (CountRow row) => new WaitingEmails(row.Name, row.Emails),
            cancellationToken
        );
        return new(pace, [.. tickets, .. messages, .. queued.Where(other => !TallyingMailings.Owns(other.Mailing))]);
    }

    private sealed record CountRow(string Name, int Emails);

    private sealed record MessageRow(Guid Id, string Campaign, int Emails);
}
