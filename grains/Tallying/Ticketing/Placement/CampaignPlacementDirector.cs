using Orleans.Runtime.Placement;

namespace Actors.Tallying.Ticketing;

/// <summary>Places all grains of a campaign on one silo, its home, so that a scan stays in one process.</summary>
/// <remarks>
/// The campaign comes from the grain's key, from a <see cref="CampaignHint"/>, or else from the database. Orleans asks
/// the director only for a grain that is not active, and caches the address, so the lookup needs no cache of its own.
/// </remarks>
internal sealed partial class CampaignPlacementDirector(
    CampaignStore campaigns,
    CertificateStore certificates,
    ILogger<CampaignPlacementDirector> logger
) : IPlacementDirector
{
    private static readonly TimeSpan s_lookupTimeout = TimeSpan.FromSeconds(1);

    public async Task<SiloAddress> OnAddActivation(
        PlacementStrategy strategy,
        PlacementTarget target,
        IPlacementContext context
    )
    {
        var silos = context.GetCompatibleSilos(target);
        if (silos is [var only])
        {
            return only;
        }

        if (IPlacementDirector.GetPlacementHint(target.RequestContextData, silos) is { } requested)
        {
            return requested;
        }

        var key = target.GrainIdentity.Key.ToString();
        var campaign = await FindCampaignAsync(key, target.RequestContextData);

        // A silo may have left during the lookup.
        return RendezvousHash.SelectSilo(campaign ?? key, context.GetCompatibleSilos(target));
    }

    /// <param name="key">One of the keys of <see cref="TallyingGrainKeys"/>.</param>
    private async ValueTask<string?> FindCampaignAsync(string key, Dictionary<string, object>? requestContext)
    {
        var parts = key.Split(':');
        if (parts is not [("reader" or "certificate") and var kind, var uuid])
        {
            return parts.ElementAtOrDefault(1);
        }

        var id = Guid.ParseExact(uuid, "N");
        if (CampaignHint.Find(id, requestContext) is { } hinted)
        {
            return hinted;
        }

        try
        {
            var lookup = kind is "reader"
                ? campaigns.FindCampaignOfReaderAsync(id)
                : FindCampaignOfCertificateAsync(id);
            return await lookup.WaitAsync(s_lookupTimeout, TimeProvider.System);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The grain works on any silo, and RegroupingFilter moves it home later.
            LogLookupFailed(exception, new MaskedUuid(id));
            return null;
        }
    }

    private async Task<string?> FindCampaignOfCertificateAsync(Guid id) =>
        (await certificates.FindAsync(id)).Content?.Campaign;

    [LoggerMessage(Level = LogLevel.Debug, Message = "Failed to look up the campaign of {Id} for its placement.")]
    private partial void LogLookupFailed(Exception exception, MaskedUuid id);
}
