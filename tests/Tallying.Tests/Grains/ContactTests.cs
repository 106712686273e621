namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// Tests that the time when each reader was last online is recorded, even for a reader that scans nothing.
/// </summary>
[Collection(nameof(SharedCluster))]
public sealed class ContactTests(SharedCluster shared)
{
    [Fact]
    public async Task LastContactTimes_OfConnectedOrSyncingReaders_AreListed()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (north, south, east) = (
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South"),
            await world.CreateReaderAsync("East")
        );
        await ConnectedReaderPage.OpenAsync(world, north);
        await world.SyncAsync(south);
        var before = world.Now;

        var contacts = await WaitForLastContactTimesAsync(world, 2);
        Assert.Equal(["North", "South"], contacts.Select(contact => contact.Name).Order());
        Assert.All(contacts, contact => Assert.Equal(before, contact.At));
        Assert.DoesNotContain(contacts, contact => contact.Reader == east);

        await world.SyncAsync(south);
        var later = world.Now;
        await Poll.UntilAsync(
            async () =>
                (await WaitForLastContactTimesAsync(world, 2)).Single(contact => contact.Reader == south).At == later,
            TestContext.Current.CancellationToken
        );
    }

    /// <summary>
    /// Advances the clock until the given number of readers have a last contact time. API processes report these times
    /// on a timer.
    /// </summary>
    private static async Task<ImmutableArray<ReaderContact>> WaitForLastContactTimesAsync(TallyWorld world, int count)
    {
        var directory = world.Cluster.Grains.GetReaderDirectoryGrain(world.Slug);
        var contacts = ImmutableArray<ReaderContact>.Empty;
        await Poll.UntilAsync(AreAllKnownAsync, TestContext.Current.CancellationToken);
        return contacts;

        async Task<bool> AreAllKnownAsync()
        {
            world.AdvanceSeconds(1);
            contacts = await directory.ReadContactsAsync();
            return contacts.Length >= count;
        }
    }
}
