namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Theory]
    [InlineData(EntryPolicy.AfterExit, false, 1)]
    [InlineData(EntryPolicy.AfterExit, true, 0)]
    [InlineData(EntryPolicy.Once, true, 2)]
    [InlineData(EntryPolicy.Limited, true, 2)]
    [InlineData(EntryPolicy.Daily, false, 0)]
    [InlineData(EntryPolicy.Unlimited, false, 0)]
    public async Task SelectUsedEarly_AfterARehearsal_FollowsThePolicy(EntryPolicy policy, bool checksOut, int count)
    {
        var day = DateOnly.FromDateTime(Scans.Time.UtcDateTime).AddDays(7);
        Scans.Rules = Scans.Rules with
        {
            Event = new("UTC", day, day, StartTime: new(19, 0)),
            Zones = [new(Zone.MainId, Policy: policy, Max: 1, CheckOut: checksOut)],
        };
        await EnterAsync("Stayed");
        await Scans.ExitAsync((await EnterAsync("Left")).Certificate);
        await Scans.UndoAsync(await EnterAsync("Undone"));
        await EnterAsync("Punctual", new DateTimeOffset(day, new(17, 0), TimeSpan.Zero));
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var readiness = Storage.GetService<ReadinessStore>();

        var tickets = await readiness.SelectUsedEarlyAsync("expo", Scans.Rules, Scans.Time, Cancellation);

        Assert.Equal(count, tickets.Count);

        async Task<TallyRow> EnterAsync(string name, DateTimeOffset? at = null) =>
            await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", name)), at);
    }

    [Fact]
    public async Task Dismissal_ReplacedForNewFacts_SurvivesTheDeletionOfTheOldOne()
    {
        var dismissals = Storage.GetService<DismissalStore>();
        var old = new Dismissal("type_missing", "en.1");
        var current = old with { Fingerprint = "en.2" };
        await dismissals.SaveAsync("expo", old, Cancellation);
        await dismissals.SaveAsync("expo", current, Cancellation);
        await dismissals.SaveAsync("gala", current, Cancellation);

        await dismissals.DeleteAsync("expo", old, Cancellation);
        await dismissals.DeleteAsync("gala", current, Cancellation);

        Assert.Equal([current], await dismissals.ListAsync("expo", Cancellation));
        Assert.Empty(await dismissals.ListAsync("gala", Cancellation));
    }

    [Fact]
    public async Task ReadinessSelections_ListTheTicketsThatTheyCount()
    {
        var readiness = Storage.GetService<ReadinessStore>();
        var now = Storage.Clock.GetUtcNow();
        var ticket = new CertificateInfo(
            Guid.Empty,
            "expo",
            [],
            [new("email", "a@example.org")],
            null,
            null,
            1,
            Revoked: false,
            "AC1:"
        );
        var waiting = await SaveAsync("Waiting", ticket);
        await SaveAsync("Blocked", ticket with { Blocked = true });
        await SaveAsync("Expired", ticket with { Type = "card", ValidityEnd = now.AddDays(-1) });
        await SaveAsync("Shop", ticket with { Type = "shop", Barcodes = [new("hash", IsGuessable: true)] });
        await Scans.EnterAsync(await SaveAsync("Arrived", ticket));
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));

        var classes = await readiness.ListClassesAsync("expo", now, Cancellation);

        Assert.Equal(3, classes.Count);
        Assert.Equal(
            "Arrived Expired Waiting",
            await ListAsync(TicketSelection.Of(classes.Where(tickets => tickets.Type != "shop")))
        );
        Assert.Equal("Shop", await ListAsync(await readiness.SelectGuessableAsync("expo", now, Cancellation)));
        Assert.Equal("Waiting", await ListAsync(await readiness.SelectUnsentAsync("expo", now, Cancellation)));
        Assert.Equal("Waiting", await ListAsync(new(Count: 1) { Ids = [waiting] }));
        Assert.Empty(await ListAsync(await readiness.SelectUndeliveredAsync("expo", now, Cancellation)));
        Assert.Empty(await ListAsync(TicketSelection.Of([])));
        Assert.NotEqual(0, await readiness.GetVersionAsync("expo", Cancellation));

        async Task<Guid> SaveAsync(string name, CertificateInfo model)
        {
            var saved = model with { Id = Guid.NewGuid(), Data = [new("name", name)] };
            await Storage.GetService<CertificateStore>().SaveAsync(saved, "ABCD1234");
            return saved.Id;
        }

        async Task<string> ListAsync(TicketSelection selection)
        {
            var filter = Everybody with { Selection = selection };
            var page = await Store.ListAsync("expo", new(), filter, certificate: null, Cancellation);
            Assert.Equal(selection.Count, page.Total);
            return string.Join(' ', page.Items.Select(line => line.Name));
        }
    }
}
