namespace Actors.Api.Tallying.Privacy;

/// <summary>Shows staff who holds a ticket that a restore has lost.</summary>
/// <remarks>The list spans all campaigns that the caller may read, because a campaign can be lost too.</remarks>
internal sealed class LostTicketService(LostTicketStore store, StaffActions staffActions, CampaignActions actions)
{
    public const string PagePath = "/console/lost-tickets";

    /// <param name="campaign">The slug of the only campaign to list, or null.</param>
    public async Task<ListPage<LostTicket>> ListLostTicketsAsync(
        Caller caller,
        string? campaign,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = Authorize(caller, campaign);
        var page = await store.ListAsync(SelectCampaigns(caller, campaign), query, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ViewLostTickets);
        return page;
    }

    /// <inheritdoc cref="ListLostTicketsAsync"/>
    public async Task<ImmutableArray<LostTicket>> ExportLostTicketsAsync(
        Caller caller,
        string? campaign,
        CancellationToken cancellationToken
    )
    {
        var access = Authorize(caller, campaign);
        var tickets = await store.ListAllAsync(SelectCampaigns(caller, campaign), cancellationToken);
        await access.RecordReadAsync(TallyAudit.ViewLostTickets);
        return tickets;
    }

    /// <summary>
    /// Empties the list for the campaigns that the caller may change. New tickets are not matched to it.
    /// </summary>
    public async Task ClearLostTicketsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.AuthorizeForAnyCampaign(caller, Needs.Write);
        actions.AuthorizeForAnyCampaign(caller, Needs.Read);
        var tickets = await store.ListAllAsync(SelectCampaigns(caller, campaign: null), cancellationToken);
        var campaigns = tickets.Select(ticket => ticket.Campaign).Distinct(StringComparer.Ordinal);
        foreach (var slug in campaigns.Where(slug => caller.HasScope(TallyScopes.Write, slug)))
        {
            await actions.RunAsync(caller, TallyAudit.ClearLostTickets, slug, Needs.Write | Needs.AnyState, async _ =>
            {
                await store.ClearAsync(slug, cancellationToken);
                return true;
            });
        }
    }

    public async Task<bool> HasAnyAsync(Caller caller, string campaign, CancellationToken cancellationToken)
    {
        Authorize(caller, campaign);
        return await store.HasAnyAsync(SelectCampaigns(caller, campaign), cancellationToken);
    }

    public static string DescribeOrigin(LostTicket ticket, Language language) =>
        ticket switch
        {
            { ReplacedId: null } => language.L("Issued after the backup"),
            { IsTransfer: true } => language.L("Transferred to this person. The old ticket stays revoked."),
            _ => language.L("Replacement. The old ticket stays revoked."),
        };

    /// <returns>Null for all campaigns.</returns>
    private static string[]? SelectCampaigns(Caller caller, string? campaign)
    {
        if (!string.IsNullOrEmpty(campaign))
        {
            return [ColumnText.Truncate(campaign)];
        }

        return caller.HasScope(TallyScopes.Read)
            ? null
            : [.. CampaignScopes.GetCampaigns(caller.Scopes).Where(slug => caller.HasScope(TallyScopes.Read, slug))];
    }

    private StaffAccess Authorize(Caller caller, string? campaign) =>
        string.IsNullOrEmpty(campaign)
            ? actions.AuthorizeForAnyCampaign(caller, Needs.Read)
            : staffActions.Authorize(caller.ForCampaign(TallyScopes.Read, campaign), TallyScopes.Read);
}
