namespace Actors.Tallying.Sources;

/// <summary>Moves and emails the tickets of date changes. <see cref="DateChangeLedger"/> decides the places.</summary>
internal sealed class DateChanges(
    Tickets tickets,
    CertificateStore certificates,
    TicketMailStore ticketMails,
    MailboxQuotaStore quota
)
{
    /// <summary>Returns the tickets that have yet to move, or null if one of them cannot.</summary>
    public async Task<List<CertificateInfo>?> ListUnmovedAsync(string campaign, ChangeDate command)
    {
        List<CertificateInfo> unmoved = [];
        foreach (var stored in await Task.WhenAll(command.Certificates.Select(certificates.FindAsync)))
        {
            if (stored.Content is not { } ticket || ticket.Campaign != campaign)
            {
                return null;
            }

            if (ticket.SessionId == command.To)
            {
                continue;
            }

            if (!CertificateEdits.MayChangeDate(ticket, stored.State))
            {
                return null;
            }

            unmoved.Add(ticket);
        }

        return unmoved;
    }

    /// <summary>Counts the email of a change against its tickets. Returns false if one has had its share.</summary>
    public async Task<bool> TryCountAsync(List<CertificateInfo> party, CancellationToken cancellationToken)
    {
        foreach (var ticket in party)
        {
            if (!await quota.TryCountDateChangeAsync(ticket, cancellationToken))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Moves the tickets of one change's claims, and requests their email. It can be retried.</summary>
    /// <remarks>A ticket that was used, withdrawn or moved by staff since the decision stays as it is.</remarks>
    public async Task CompleteAsync(SignUp change, List<PlaceClaim> claims, CancellationToken cancellationToken)
    {
        ActorContext.Set(new Actor(ActorKind.Attendee));
        var campaign = change.Campaign;
        var from = claims[0].FormerSessionId!.Value;
        var to = claims[0].SessionId!.Value;
        List<CertificateInfo> moved = [];
        foreach (var id in claims.SelectMany(claim => claim.ListFormerTickets()))
        {
            if (await tickets.FindCurrentAsync(campaign, id, cancellationToken) is not { WasTransferred: false } ticket)
            {
                continue;
            }

            if (await tickets.ChangeDateAsync(campaign, ticket.Current.Id, from, to) is { Certificate: { } saved })
            {
                moved.Add(saved);
            }
        }

        await ticketMails.RequestAwaitedAsync(
            campaign,
            moved,
            [MailState.Sent, MailState.Failed],
            change.Language ?? "",
            cancellationToken
        );
    }
}
