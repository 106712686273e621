namespace Actors.Api.Tallying.Doors;

/// <summary>Makes the ticket of a walk-in who returns valid for the present visit.</summary>
/// <remarks>
/// The walk-in keeps one ticket, so a search, a block, an erasure and the register all see one person. The caller must
/// check that the desk or scanner may add walk-ins.
/// </remarks>
internal sealed class WalkInRenewer(
    Tickets tickets,
    TicketStore ticketStore,
    TicketOriginStore origins,
    WalkInSessions sessions,
    WalkInPlaces places,
    EntryRulesLookup rules,
    TimeProvider time
)
{
    /// <summary>Returns the IDs of those of a campaign's certificates that can be renewed now.</summary>
    public async Task<ImmutableArray<Guid>> ListRenewableAsync(
        string campaign,
        IEnumerable<CertificateInfo> certificates,
        CancellationToken cancellationToken
    )
    {
        var current = await rules.GetCurrentAsync(campaign);
        if (current.Event is not { HasSessions: true, IsCalledOff: false })
        {
            return [];
        }

        // A ticket with a barcode has become a purchase, and a pass is renewed by its own rules.
        var now = time.GetUtcNow();
        var ended = certificates
            .Where(ticket => ticket is { Revoked: false, Blocked: false, Erased: false, Barcodes: null })
            .Where(ticket => ticket.ValidityEnd <= now && current.FindType(ticket.Type) is not { IsPass: true })
            .Select(ticket => ticket.Id)
            .ToList();
        return ended.Count == 0 ? [] : await origins.ListWalkInsAsync(ended, cancellationToken);
    }

    /// <summary>Gives a returning walk-in the session or the hours that a new one would get. It can be retried.</summary>
    /// <remarks>A ticket that cannot be renewed, or is still valid, stays as it is. A check-in then gives the reason.</remarks>
    public async Task<WalkInRenewal> RenewAsync(string campaign, Guid id)
    {
        if (
            await ticketStore.FindAsync(campaign, id, CancellationToken.None) is not { } ticket
            || await ListRenewableAsync(campaign, [ticket], CancellationToken.None) is []
        )
        {
            return new(Renewed: false);
        }

        var now = time.GetUtcNow();
        var sessionId = await sessions.ChooseAsync(campaign, ticket.Type, stated: null, now);
        var edit = new TicketEdit(
            SessionId: sessionId ?? Guid.Empty,
            Validity: new(now - ClockSkew.Tolerance, now.AddHours(IssueWalkIn.HoursWithoutSession)),
            ExpectedValidity: new(ticket.ValidityStart, ticket.ValidityEnd)
        );
        return await tickets.ChangeAsync(campaign, id, edit) is { Status: SaveCertificateStatus.Saved }
            ? new(Renewed: true, await places.FindOverbookedAsync(campaign, sessionId, [id]))
            : new(Renewed: false);
    }
}
