namespace Actors.Tallying.Ticketing;

/// <summary>The one way to issue, change and withdraw tickets, for every source. Scans bypass it.</summary>
/// <remarks>
/// Every method can be retried. The caller checks permissions and validates texts. Whether a new name calls for
/// <see cref="ChangeAsync"/> or <see cref="TransferAsync"/> is decided by <see cref="HolderChangeRules"/>.
/// <para>
/// A ticket's grains wait for the campaign, entry rules and reader grains. None of these may wait for this class,
/// because that could deadlock.
/// </para>
/// </remarks>
public sealed class Tickets(IGrainFactory grains, TicketStore ticketStore, BulkWriteSize writeSize)
{
    /// <summary>Bounds the size of a grain call. Ordinary rows reach <see cref="BulkWriteSize.Large"/> first.</summary>
    public const int MaxTextLengthPerCall = 4_000_000;

    /// <summary>Returns a ticket with its current certificate, or null if the campaign has none.</summary>
    /// <param name="anyCertificate">The ticket's ID, or the UUID of any of its later certificates.</param>
    /// <remarks>Never call it for a scanned code or an opened link, whose finder would get the ticket.</remarks>
    public async Task<Ticket?> FindCurrentAsync(
        string campaign,
        Guid anyCertificate,
        CancellationToken cancellationToken
    )
    {
        if (await ticketStore.FindAsync(campaign, anyCertificate, cancellationToken) is not { } found)
        {
            return null;
        }

        // A replacement that is still being created looks like a revocation.
        var current = found;
        while (current.Revoked)
        {
            await FinishReplacementAsync(campaign, current.Id);
            var newest = await ticketStore.FindCurrentAsync(campaign, anyCertificate, cancellationToken);
            if (newest is null || newest.Id == current.Id)
            {
                break;
            }

            current = newest;
        }

        return new(current, found.Revoked && await ticketStore.IsTransferredAsync(anyCertificate, cancellationToken));
    }

    /// <summary>Creates a ticket. If the UUID exists, its data, metadata and validity are overwritten.</summary>
    public async Task<SaveCertificateOutcome> IssueAsync(string campaign, NewTicket ticket) =>
        await GetCertificateGrain(campaign, ticket.Id).SaveAsync(campaign, ticket.Details, ticket.OpeningEntries);

    /// <summary>Issues many tickets, and activates no grain for those that are new.</summary>
    /// <returns>An outcome for each ticket. Tickets with the same UUID are applied in order.</returns>
    public async Task<SaveCertificateOutcome[]> IssueAsync(
        string campaign,
        IReadOnlyList<NewTicket> tickets,
        CancellationToken cancellationToken
    )
    {
        var inserted = new Dictionary<Guid, CertificateInfo>();
        foreach (var call in SplitIntoCalls(tickets.DistinctBy(ticket => ticket.Id)))
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var certificate in await grains.GetCertificateIssuerGrain(campaign).IssueAsync(call))
            {
                inserted.Add(certificate.Id, certificate);
            }
        }

        var outcomes = new SaveCertificateOutcome[tickets.Count];
        var remaining = new List<int>();
        foreach (var (index, ticket) in tickets.Index())
        {
            if (inserted.Remove(ticket.Id, out var certificate))
            {
                outcomes[index] = new(SaveCertificateStatus.Saved, certificate, IsBaselineStored: true);
            }
            else
            {
                remaining.Add(index);
            }
        }

        await FanOut.ForEachByKeyAsync(
            remaining.ToAsyncEnumerable(),
            index => tickets[index].Id,
            writeSize.ConcurrentCalls,
            async index => outcomes[index] = await IssueAsync(campaign, tickets[index]),
            cancellationToken
        );
        return outcomes;
    }

    /// <summary>Issues a ticket that a reader added, and revokes it if that reader has taken it back.</summary>
    public async Task<IssueWalkInStatus> IssueWalkInAsync(Guid id, IssueWalkIn walkIn)
    {
        ActorContext.Set(new Actor(ActorKind.Scanner));
        var status = await GetCertificateGrain(walkIn.Campaign, id).IssueWalkInAsync(walkIn);

        // Only the reader that added the walk-in gets this status.
        if (walkIn.IsCancelled && status == IssueWalkInStatus.Issued)
        {
            await RevokeAsync(walkIn.Campaign, id, RevokeUnless.Transferred | RevokeUnless.Purchased);
        }

        return status;
    }

    /// <summary>Corrects a ticket for the same holder. The codes that were handed out stay valid.</summary>
    /// <param name="id">The current certificate. A replaced one is rejected, as the holder may be another.</param>
    /// <inheritdoc cref="ICertificateGrain.ChangeAsync" path="/returns"/>
    public async Task<SaveCertificateOutcome> ChangeAsync(string campaign, Guid id, TicketEdit edit) =>
        await GetCertificateGrain(campaign, id).ChangeAsync(campaign, edit);

    /// <inheritdoc cref="ICertificateGrain.ChangePassAsync"/>
    public async Task<PassStatus> ChangePassAsync(string campaign, Guid id, PassCommand command) =>
        await GetCertificateGrain(campaign, id).ChangePassAsync(campaign, command);

    /// <summary>Gives a ticket to another person, with a new certificate. The old one is revoked.</summary>
    /// <param name="newHolder">
    /// What to set on the ticket once the barcodes and the former holder's personal data are removed.
    /// </param>
    /// <inheritdoc cref="ITicketReplacementGrain.TransferAsync" path="/returns"/>
    public async Task<SaveCertificateOutcome> TransferAsync(string campaign, Guid id, TicketEdit newHolder) =>
        await GetReplacementGrain(campaign, id).TransferAsync(campaign, newHolder);

    /// <inheritdoc cref="ITicketReplacementGrain.ReplaceAsync"/>
    public async Task<Guid?> ReplaceAsync(string campaign, Guid id) =>
        await GetReplacementGrain(campaign, id).ReplaceAsync(campaign);

    /// <summary>Finishes an interrupted replacement or transfer, which looks like a revocation until then.</summary>
    /// <returns>False if there was none.</returns>
    public async Task<bool> FinishReplacementAsync(string campaign, Guid id) =>
        await GetReplacementGrain(campaign, id).ResumeAsync();

    /// <summary>Revokes a certificate and all its replacements, including one that is still being created.</summary>
    public async Task<RevokeStatus> RevokeAsync(string campaign, Guid id, RevokeUnless unless = RevokeUnless.None) =>
        await GetReplacementGrain(campaign, id).RevokeAsync(campaign, unless);

    /// <summary>Revokes only this certificate, which spares a bulk action the replacement's grain and its state.</summary>
    /// <remarks>
    /// If <see cref="TicketStore.ListReplacementRequestedAsync"/> names it afterwards, the caller must also call
    /// <see cref="RevokeAsync"/>.
    /// </remarks>
    internal async Task<RevokeStatus> RevokeCertificateAsync(string campaign, Guid id, RevokeUnless unless) =>
        await GetCertificateGrain(campaign, id).RevokeAsync(campaign, unless);

    /// <inheritdoc cref="ICertificateGrain.ChangeDateAsync"/>
    internal async Task<SaveCertificateOutcome> ChangeDateAsync(
        string campaign,
        Guid id,
        Guid formerSession,
        Guid newSession
    ) => await GetCertificateGrain(campaign, id).ChangeDateAsync(campaign, formerSession, newSession);

    /// <inheritdoc cref="ICertificateGrain.RepublishAsync"/>
    internal async Task RepublishAsync(string campaign, Guid id) =>
        await GetCertificateGrain(campaign, id).RepublishAsync(campaign);

    /// <inheritdoc cref="ICertificateGrain.RestoreAsync"/>
    internal async Task<SaveCertificateStatus> RestoreAsync(CertificateInfo former) =>
        await GetCertificateGrain(former.Campaign, former.Id).RestoreAsync(former);

    /// <summary>Takes a transfer back. The former holder gets a new certificate.</summary>
    internal async Task<SaveCertificateOutcome> TransferBackAsync(CertificateInfo current, CertificateInfo former)
    {
        // The former holder may have been erased since the caller read the certificate.
        if (await GetCertificateGrain(former.Campaign, former.Id).GetAsync() is not { Erased: false } stored)
        {
            return new(SaveCertificateStatus.Revoked, Certificate: null, IsErased: true);
        }

        var edit = ReplacementRules.CreateReturn(current, former);
        return await GetReplacementGrain(current.Campaign, current.Id)
            .TransferAsync(current.Campaign, edit, stored.HolderId);
    }

    /// <inheritdoc cref="ICertificateGrain.DeleteAsync"/>
    /// <remarks>Call it through <see cref="TicketDeleter"/>, which also deletes the emails.</remarks>
    internal async Task<bool> DeleteAsync(string campaign, Guid id, bool onlyIfUntouched) =>
        await GetCertificateGrain(campaign, id).DeleteAsync(campaign, onlyIfUntouched);

    /// <inheritdoc cref="ICertificateGrain.EraseAsync"/>
    /// <remarks>Call it through <see cref="CertificateEraser"/>, which also erases the copies.</remarks>
    internal async Task EraseAsync(string campaign, Guid id, bool revoke) =>
        await GetCertificateGrain(campaign, id).EraseAsync(campaign, revoke);

    /// <inheritdoc cref="ICertificateGrain.EraseBuyerAsync"/>
    internal async Task EraseBuyerAsync(string campaign, Guid id) =>
        await GetCertificateGrain(campaign, id).EraseBuyerAsync(campaign);

    private static IEnumerable<ImmutableArray<NewTicket>> SplitIntoCalls(IEnumerable<NewTicket> tickets)
    {
        var call = ImmutableArray.CreateBuilder<NewTicket>();
        var length = 0;
        foreach (var ticket in tickets)
        {
            call.Add(ticket);
            length += ticket.GetTextLength();
            if (length >= MaxTextLengthPerCall || call.Count == BulkWriteSize.Large)
            {
                yield return call.DrainToImmutable();
                length = 0;
            }
        }

        if (call.Count > 0)
        {
            yield return call.DrainToImmutable();
        }
    }

    /// <remarks>The calling method must be async, so that the hint ends with it.</remarks>
    private ICertificateGrain GetCertificateGrain(string campaign, Guid id)
    {
        CampaignHint.Set(id, campaign);
        return grains.GetCertificateGrain(id);
    }

    private ITicketReplacementGrain GetReplacementGrain(string campaign, Guid id)
    {
        CampaignHint.Set(id, campaign);
        return grains.GetTicketReplacementGrain(id);
    }
}
