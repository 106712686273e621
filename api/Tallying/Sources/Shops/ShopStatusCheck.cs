using Actors.Api.Operations;

namespace Actors.Api.Tallying.Sources;

/// <summary>Warns of failing connections to shops. It reads only on request, so it costs nothing when idle.</summary>
internal sealed class ShopStatusCheck(
    IGrainFactory grains,
    ShopOverviewStore store,
    CampaignOverviewStore campaigns,
    PublicOptions organisation,
    TimeProvider time
) : StatusCheck(order: 820, TallyingProduct.Module)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    public override async Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status)
    {
        if (status is not { Stored: not null, GrainsAnswer: true } || !status.Shows(this))
        {
            return status;
        }

        // The status page must also open during an outage, which other checks report.
        using var deadline = new CancellationTokenSource(s_timeout, time);
        var reading = ListFaultsAsync(caller, deadline.Token);
        await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return reading.IsCompletedSuccessfully ? status.With(new ShopFaults(await reading)) : status;
    }

    public override IEnumerable<Finding> Evaluate(StatusReport status) => status.Find<ShopFaults>()?.Items ?? [];

    private async Task<List<Finding>> ListFaultsAsync(Caller caller, CancellationToken cancellationToken)
    {
        var isLimited = CampaignScopes.GetCampaigns(caller.Scopes).Count > 0;
        var slugs = await ListCurrentAsync(cancellationToken);
        var faults = new List<Finding>();
        foreach (var slug in slugs.Where(slug => !isLimited || caller.HasScope(TallyScopes.Read, slug)))
        {
            var status = await grains.GetShopGrain(slug).GetStatusAsync().WaitAsync(cancellationToken);
            if (ShopErrors.FindFault(status) is { } fault)
            {
                faults.Add(
                    Findings.Create(
                        TallyingSubjects.Campaigns,
                        FindingLevel.Warning,
                        Translatable("The event {slug} is not synchronised. {problem}", slug, fault.Message),
                        fault.Remedy,
                        $"/console/campaigns/{slug}/shop"
                    )
                );
            }
        }

        return faults;
    }

    /// <summary>Leaves out past events, whose connections accumulate over the years.</summary>
    private async Task<IEnumerable<string>> ListCurrentAsync(CancellationToken cancellationToken)
    {
        var connected = await store.ListConnectedAsync(cancellationToken);
        if (connected.IsEmpty)
        {
            return [];
        }

        var now = time.GetUtcNow();
        return (await campaigns.ListSchedulesAsync(organisation.Zone.Id, cancellationToken))
            .Where(schedule =>
                schedule.GetPhase(now) <= CampaignPhase.Upcoming
                || schedule is { IsArchived: false, Details: { StartDate: null, EndDate: null } }
            )
            .Select(schedule => schedule.Slug)
            .Intersect(connected, StringComparer.Ordinal);
    }

    private sealed record ShopFaults(IReadOnlyList<Finding> Items);
}
