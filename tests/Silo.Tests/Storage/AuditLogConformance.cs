namespace Actors.Silo.Tests.Storage;

public abstract class AuditLogConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AuditLog Log => Storage.Service<AuditLog>();

    [Fact]
    public async Task Read_WithACursorWhileManyWrite_MissesNothing()
    {
        var written = Enumerable
            .Range(0, 4)
            .Select(writer =>
                Task.Run(
                    async () =>
                    {
                        var log = writer % 2 == 0 ? Log : Storage.Another<AuditLog>();
                        for (var i = 0; i < 25; i++)
                        {
                            await log.AddAsync(Event($"{writer}/{i}"));
                        }
                    },
                    Cancel
                )
            )
            .ToList();
        var (seen, place) = (new List<string>(), 0L);
        for (var last = false; !last; )
        {
            last = written.TrueForAll(task => task.IsCompleted);
            foreach (var logged in await Log.ReadAsync(place, 7, Cancel))
            {
                Assert.True(logged.Position > place);
                place = logged.Position;
                last = false;
                seen.Add(logged.Event.What);
            }
        }

        await Task.WhenAll(written);
        Assert.Equal(
            Enumerable.Range(0, 4).SelectMany(writer => Enumerable.Range(0, 25).Select(i => $"{writer}/{i}")).Order(),
            seen.Order()
        );
    }

    [Fact]
    public async Task Forget_OfATime_KeepsWhatCameLater()
    {
        await Log.AddAsync(Event("old"));
        Storage.Clock.Advance(TimeSpan.FromDays(2));
        await Log.AddAsync(Event("new"));

        await Log.ForgetAsync(Storage.Clock.GetUtcNow() - TimeSpan.FromDays(1), Cancel);

        Assert.Equal(Event("new"), Assert.Single(await Log.ReadAsync(0, 10, Cancel)).Event);
    }

    private static AuditEvent Event(string what) => new("Ada (a1)", "192.0.2.1", what, "about", "200");
}

public sealed class SqliteAuditLogTests : AuditLogConformance<SqliteHarness>;
