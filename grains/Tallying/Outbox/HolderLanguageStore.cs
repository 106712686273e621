namespace Actors.Tallying.Outbox;

/// <summary>Reads a holder's language. The outbox remembers that of a confirmed sign-up.</summary>
public sealed class HolderLanguageStore(Tables tables, TicketStore tickets)
{
    /// <summary>Returns the code of the language that a holder signed up in or that staff entered, or null.</summary>
    public async Task<string?> FindAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        if (await tickets.FindAsync(campaign, certificate, cancellationToken) is not { } ticket)
        {
            return null;
        }

        var confirmed = await tables.FindAsync<string>(
            OutboxSql.SelectConfirmedLanguage("@campaign", "nullif(@recipient, '')"),
            new { campaign, recipient = Recipients.GetKey(ticket.Recipient) },
            cancellationToken
        );
        return confirmed ?? HolderLanguage.Find(ticket);
    }
}
