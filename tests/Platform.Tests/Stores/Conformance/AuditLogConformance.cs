namespace Actors.Platform.Tests.Stores;

public abstract class AuditLogConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AuditStore Log => Storage.GetService<AuditStore>();

    [Fact]
    public async Task Read_DuringConcurrentWrites_MissesNoEvents()
    {
        var writers = Enumerable
            .Range(0, 4)
            .Select(writer =>
                Task.Run(
                    async () =>
                    {
                        var log = writer % 2 == 0 ? Log : Storage.GetServiceOfAnotherProcess<AuditStore>();
                        for (var i = 0; i < 25; i++)
                        {
                            await log.AddAsync(CreateEvent($"{writer}/{i}"));
                        }
                    },
                    Cancellation
                )
            )
            .ToList();
        var (seen, cursor) = (new List<string>(), 0L);
        for (var isLastPass = false; !isLastPass; )
        {
            isLastPass = writers.TrueForAll(task => task.IsCompleted);
            foreach (var logged in await Log.ReadAsync(cursor, 7, Cancellation))
            {
                Assert.True(logged.Position > cursor);
                cursor = logged.Position;
                isLastPass = false;
                seen.Add(logged.Event.What);
            }
        }

        await Task.WhenAll(writers);
        Assert.Equal(
            Enumerable.Range(0, 4).SelectMany(writer => Enumerable.Range(0, 25).Select(i => $"{writer}/{i}")).Order(),
            seen.Order()
        );
    }

    [Fact]
    public async Task DeleteOld_BeforeACutoff_KeepsNewerEvents()
    {
        await Log.AddAsync(CreateEvent("old"));
        Storage.Clock.Advance(TimeSpan.FromDays(2));
        await Log.AddAsync(CreateEvent("new"));

        await Log.DeleteBeforeAsync(Storage.Clock.GetUtcNow() - TimeSpan.FromDays(1), Cancellation);

        Assert.Equal(
            CreateEvent("new") with
            {
                WrittenAt = Storage.Clock.GetUtcNow(),
            },
            Assert.Single(await Log.ReadAsync(0, 10, Cancellation)).Event
        );
    }

    [Theory]
    [InlineData("envoye BILLETS", "POST /mailing")]
    [InlineData("billets ada", "POST /mailing")]
    [InlineData("/members", "POST /members")]
    [InlineData("billets importé", "")]
    public async Task Search_WithPhrases_FindsEachWordInThePhraseOrTheStoredText(string search, string expected)
    {
        await Log.AddAsync(CreateEvent("POST /mailing"));
        await Log.AddAsync(CreateEvent("POST /members"));

        var page = await Log.SearchAsync(
            new ListQuery(search),
            from: null,
            before: null,
            failedOnly: false,
            action => action == "POST /mailing" ? "A envoyé les billets" : "A importé des membres",
            Cancellation
        );

        Assert.Equal(expected, string.Join(", ", page.Items.Select(logged => logged.Event.What)));
    }

    [Fact]
    public async Task Add_AfterAClockThatWasAhead_KeepsTheTrueTime()
    {
        var now = Storage.Clock.GetUtcNow();
        using var ahead = new AuditStore(Storage.GetService<Tables>(), new FakeTimeProvider(now.AddYears(5)));
        await ahead.AddAsync(CreateEvent("misdated"));
        await Log.AddAsync(CreateEvent("later"));
        var today = new AuditFeedQuery(
            null,
            10,
            Descending: true,
            Search: null,
            now,
            now.AddDays(1),
            FailedOnly: false
        );

        var found = Assert.Single(await Log.ReadFeedAsync(today, Cancellation)).Event;
        Assert.Equal(("later", now), (found.What, found.WrittenAt));

        await Log.DeleteBeforeAsync(now.AddDays(1), Cancellation);
        Assert.Equal("misdated", Assert.Single(await Log.ReadAsync(0, 10, Cancellation)).Event.What);
    }

    private static AuditEvent CreateEvent(string what) => new("Ada (a1)", "192.0.2.1", what, "about", "200");
}
