using Orleans.Runtime.Placement;

namespace Actors.Tallying.Ticketing;

/// <summary>
/// Migrates a grain to its campaign's home silo after a call that it has served elsewhere. Without this, a campaign
/// would stay split after a silo joins, because its readers are never idle.
/// </summary>
/// <remarks>
/// Deactivating the grain would not move it: callers have cached its address, and Orleans would activate it there again.
/// A grain that was called with <see cref="IPlacementDirector.PlacementHintKey"/> set to its silo stays there.
/// </remarks>
internal sealed class RegroupingFilter(IClusterMembershipService membership, ILocalSiloDetails self, TimeProvider time)
    : IIncomingGrainCallFilter
{
    /// <summary>Gives all silos time to see the same members, so that they do not send a grain back and forth.</summary>
    internal static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(10);

    private volatile ActiveSilos? _silos;

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Grain is IMovesWithCampaign grain && FindDestination(grain, context.TargetContext) is { } home
            ? InvokeAndMigrateAsync(context, home)
            : context.Invoke();

    private static async Task InvokeAndMigrateAsync(IIncomingGrainCallContext context, SiloAddress home)
    {
        await context.Invoke();

        // Orleans completes the running calls first, and forwards the waiting ones.
        context.TargetContext.Migrate(new(StringComparer.Ordinal) { [IPlacementDirector.PlacementHintKey] = home });
    }

    private SiloAddress? FindDestination(IMovesWithCampaign grain, IGrainContext activation)
    {
        if (self.SiloAddress.Equals(RequestContext.Get(IPlacementDirector.PlacementHintKey)))
        {
            activation.SetComponent(new Pin());
        }

        var silos = GetActiveSilos();
        if (
            silos.Addresses.Length < 2
            || time.GetElapsedTime(silos.SeenAt) < SettlingTime
            || grain.Campaign is not { } campaign
        )
        {
            return null;
        }

        var home = RendezvousHash.SelectSilo(campaign, silos.Addresses);
        return home.Equals(self.SiloAddress) || activation.GetComponent<Pin>() is not null ? null : home;
    }

    private ActiveSilos GetActiveSilos()
    {
        var snapshot = membership.CurrentSnapshot;
        var silos = _silos;
        if (silos?.Version != snapshot.Version)
        {
            var active = snapshot.Members.Values.Where(member => member.Status is SiloStatus.Active);
            silos = new(snapshot.Version, [.. active.Select(member => member.SiloAddress)], time.GetTimestamp());
            _silos = silos;
        }

        return silos;
    }

    private sealed record ActiveSilos(MembershipVersion Version, SiloAddress[] Addresses, long SeenAt);

    /// <summary>Marks an activation whose silo a caller has chosen.</summary>
    private sealed class Pin;
}
