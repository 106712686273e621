using Orleans.Clustering.Redis;
using Orleans.Messaging;

namespace Actors.Silo.Hosting;

/// <summary>Decorates the gateway list provider to report every refresh to <see cref="SiloLossMonitor"/>.</summary>
internal sealed class MonitoredGatewayListProvider(IGatewayListProvider list, SiloLossMonitor losses)
    : IGatewayListProvider
{
    public TimeSpan MaxStaleness => list.MaxStaleness;

    [Obsolete("Orleans no longer uses this property.")]
    public bool IsUpdatable => true;

    public Task InitializeGatewayListProvider() => list.InitializeGatewayListProvider();

    public async Task<IList<Uri>> GetGateways()
    {
        try
        {
            var gateways = await list.GetGateways();
            losses.CanReadMembership = true;
            losses.UpdateGateways(gateways);
            return gateways;
        }
        catch (Exception exception)
        {
            // This exception means that Redis responds but is empty. A silo will restore it.
            losses.CanReadMembership = exception is RedisClusteringException;
            throw;
        }
    }
}
