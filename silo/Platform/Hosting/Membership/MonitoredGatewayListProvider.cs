using Orleans.Clustering.Redis;
using Orleans.Messaging;

namespace Actors.Silo.Hosting;

/// <summary>
/// Decorates the gateway list provider to report every refresh to <see cref="SiloLossMonitor"/>. Orleans asks for the
/// list every second, but an idle API process reads it less often.
/// </summary>
/// <param name="copy">The fallback while Redis is down, or null if the cluster does not use Redis.</param>
internal sealed class MonitoredGatewayListProvider(
    IGatewayListProvider list,
    SiloLossMonitor losses,
    MembershipCopy? copy,
    TimeProvider time
) : IGatewayListProvider
{
    private const int ReadsAfterConnectionLoss = 10;

    private static readonly TimeSpan s_idleInterval = TimeSpan.FromSeconds(5);

    private volatile CachedList? _cached;
    private long _eagerReadsLeft;

    public TimeSpan MaxStaleness => list.MaxStaleness;

    [Obsolete("Orleans no longer uses this property.")]
    public bool IsUpdatable => true;

    public Task InitializeGatewayListProvider() => list.InitializeGatewayListProvider();

    public async Task<IList<Uri>> GetGateways()
    {
        // The table changes a second or two after a connection has closed, so one read would not be enough.
        if (losses.GetAndResetConnectionLoss())
        {
            Volatile.Write(ref _eagerReadsLeft, ReadsAfterConnectionLoss);
        }

        var isIdle = !losses.GetAndResetCallActivity() && Volatile.Read(ref _eagerReadsLeft) <= 0;
        if (isIdle && _cached is { } cached && time.GetElapsedTime(cached.ReadAt) < s_idleInterval)
        {
            return cached.Gateways;
        }

        Interlocked.Decrement(ref _eagerReadsLeft);
        _cached = null;
        var readAt = time.GetTimestamp();
        var gateways = await ReadAsync();
        losses.UpdateGateways(gateways);
        if (gateways.Count > 0 && losses.IsConnected)
        {
            _cached = new CachedList(gateways, readAt);
        }

        return gateways;
    }

    private static Uri ToGatewayUri(MembershipEntry silo) =>
        SiloAddress.New(silo.SiloAddress.Endpoint.Address, silo.ProxyPort, silo.SiloAddress.Generation).ToGatewayUri();

    private async Task<IList<Uri>> ReadAsync()
    {
        try
        {
            var gateways = await list.GetGateways();
            losses.CanReadMembership = true;
            return gateways;
        }
        catch (Exception exception)
        {
            // This exception means that Redis responds but is empty. A silo will restore it.
            losses.CanReadMembership = exception is RedisClusteringException;
            if (copy is null)
            {
                throw;
            }

            var silos = (await copy.ReadAsync(CancellationToken.None)).Members.Select(member => member.Item1);
            return [.. silos.Where(silo => silo.Status is SiloStatus.Active).Select(ToGatewayUri)];
        }
    }

    private sealed record CachedList(IList<Uri> Gateways, long ReadAt);
}
