using Actors.Http;
using Actors.Organisations;
using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresMailStoreTests : MailStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task Connections_OfTwoProcesses_AreAtMostThreeTogether()
    {
        var server = new MailOptions { Host = "127.0.0.1", From = "desk@example.org" };
        var leases = Storage.GetService<LeaseStore>();
        var otherLeases = Storage.GetServiceOfAnotherProcess<LeaseStore>();
        using var slot = new SharedConnectionSlot(leases, new SignalBus(), Storage.Clock);
        using var otherSlot = new SharedConnectionSlot(otherLeases, new SignalBus(), Storage.Clock);
        var one = CreateConnections(leases, slot);
        var other = CreateConnections(otherLeases, otherSlot);

        // A direct email of the other process leaves two connections to the queue.
        await otherSlot.TakeAsync(Cancellation);
        Assert.Equal(2, await OccupyAsync(one));
        await otherSlot.ReleaseAsync();
        Storage.Clock.Advance(MailLease.RenewalInterval);
        Assert.Equal(1, await OccupyAsync(one));
        Assert.Equal(0, await OccupyAsync(other));

        await one.CloseAllAsync();
        Storage.Clock.Advance(MailLease.RenewalInterval);
        Assert.Equal(3, await OccupyAsync(other));
        await other.CloseAllAsync();

        async Task<int> OccupyAsync(MailConnections connections)
        {
            var count = 0;
            while (await connections.FindFreeAsync(server, maxCount: 10, Cancellation) is { } connection)
            {
                connection.IsBusy = true;
                count++;
            }

            return count;
        }
    }

    private MailConnections CreateConnections(LeaseStore leases, SharedConnectionSlot slot)
    {
        var organisations = OrganisationProvider.Fixed(new());
        var identity = new MailIdentity(organisations, new MailLayout(organisations));
        return new(leases, slot, OutboundConnections.CreateDirect(), identity, Storage.Clock);
    }
}
