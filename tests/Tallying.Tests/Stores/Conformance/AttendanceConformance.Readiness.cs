namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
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

        var classes = await readiness.ListClassesAsync("expo", Cancellation);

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
