namespace Actors.Silo.Tests.Storage.Permits;

public abstract class AlertStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AlertStore Alerts => Storage.Service<AlertStore>();

    [Fact]
    public async Task List_InPages_OrdersByTimeKeyAndCode()
    {
        await AddAsync(
            "b",
            Sample.Alert("b", AlertCode.StartMissing, opened: 1),
            Sample.Alert("b", AlertCode.EndMissing, closed: 9),
            Sample.Alert("b", AlertCode.TooLong, opened: 1)
        );
        await AddAsync(
            "a",
            Sample.Alert("a", AlertCode.StartMissing, opened: 2),
            Sample.Alert("a", AlertCode.InitiatedTooLong, opened: 1, closed: 3)
        );
        Storage.Restart();

        var listed = new List<PermitAlert>();
        while (await Alerts.ListAsync(new AlertFilter(), listed.LastOrDefault(), 2, Cancel) is { IsEmpty: false } page)
        {
            listed.AddRange(page);
        }

        Assert.Equal(["b 101", "a 500", "b 100", "b 103", "a 100"], listed.Select(Name));
        Assert.Equal(Sample.Alert("b", AlertCode.EndMissing, closed: 9), listed[0]);
    }

    [Fact]
    public async Task List_WithAFilter_ReturnsMatchingAlerts()
    {
        await AddAsync(
            "a",
            Sample.Alert("a", AlertCode.StartMissing, opened: 3, mail: AlertMail.Sent),
            Sample.Alert("a", AlertCode.EndMissing, opened: 2, closed: 4),
            Sample.Alert("a", AlertCode.TooLong, opened: 1)
        );
        await AddAsync(
            "b",
            Sample.Alert("b", AlertCode.StartMissing, group: Sample.Ain),
            Sample.Alert("b", AlertCode.TooLong, group: Sample.Ain, closed: 1, mail: AlertMail.None)
        );

        Assert.Equal(["b 100", "b 103"], await NamesAsync(new AlertFilter(Group: "01")));
        Assert.Equal(["b 100", "a 100"], await NamesAsync(new AlertFilter(Code: AlertCode.StartMissing)));
        Assert.Equal(["b 100", "a 103", "a 100"], await NamesAsync(new AlertFilter(IsOpen: true)));
        Assert.Equal(["b 103", "a 101"], await NamesAsync(new AlertFilter(IsOpen: false)));
        Assert.Equal(["b 100", "a 103", "a 101"], await NamesAsync(new AlertFilter(Mail: AlertMail.ToSend)));
        Assert.Equal(
            ["a 103"],
            await NamesAsync(new AlertFilter("75", AlertCode.TooLong, IsOpen: true, AlertMail.ToSend))
        );
        Assert.Empty(await NamesAsync(new AlertFilter("75", AlertCode.TooLong, IsOpen: false, AlertMail.ToSend)));
        var last = Sample.Alert("a", AlertCode.TooLong, opened: 1);
        Assert.Equal(["a 100"], (await Alerts.ListAsync(new AlertFilter(IsOpen: true), last, 10, Cancel)).Select(Name));
    }

    [Fact]
    public async Task Count_CountsOpenAlertsByDepartment()
    {
        await AddAsync(
            "a",
            Sample.Alert("a", AlertCode.StartMissing, opened: 3),
            Sample.Alert("a", AlertCode.EndMissing, closed: 4),
            Sample.Alert("a", AlertCode.TooLong)
        );
        await AddAsync("b", Sample.Alert("b", AlertCode.StartMissing, opened: 2));
        await AddAsync("c", Sample.Alert("c", AlertCode.TooLong, group: Sample.Ain));

        Assert.Equal(
            [("01", 1L), ("75", 3L)],
            (await Alerts.CountOpenAsync(Cancel)).Select(count => (count.Key, count.Value)).Order()
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Search_FiltersByHandledAndSnoozed(bool isOfEarlierVersion)
    {
        await AddAsync(
            "a",
            Sample.Alert("a", AlertCode.StartMissing),
            Sample.Alert("a", AlertCode.EndMissing, closed: 4)
        );
        await AddAsync("b", Sample.Alert("b", group: Sample.Ain) with { HandledAt = null, SnoozedUntil = null });
        if (isOfEarlierVersion)
        {
            await Storage
                .Service<Tables>()
                .WriteAsync("UPDATE permit_alert SET handled = NULL, snoozed_until = NULL", parameters: null, Cancel);
            Assert.Equal(["a 100", "b 103"], await SearchAsync(new(Open: true, Handled: false, Snoozed: false)));
            await Alerts.BackfillAsync(Cancel);
        }

        Assert.Equal(["a 100"], await SearchAsync(new(Open: true, Handled: true, Snoozed: true)));
        Assert.Equal(["a 101", "b 103"], await SearchAsync(new(Snoozed: false)));
        Assert.Equal(["b 103"], await SearchAsync(new("01", AlertCode.TooLong, Handled: false)));
        Assert.Equal(["a 101", "a 100"], await SearchAsync(new(), new("A", "code", Descending: true)));
        Assert.Empty(await SearchAsync(new(Snoozed: true), days: 1));
        Assert.Empty(await SearchAsync(new("\0")));

        async Task<IEnumerable<string>> SearchAsync(AlertSearch search, ListQuery? query = null, int days = 0) =>
            (await Alerts.SearchAsync(search, query ?? new(), Sample.Noon.AddDays(days), Cancel)).Items.Select(Name);
    }

    private static string Name(PermitAlert alert) => $"{alert.Key} {(int)alert.Code}";

    private async Task<IEnumerable<string>> NamesAsync(AlertFilter filter) =>
        (await Alerts.ListAsync(filter, after: null, 10, Cancel)).Select(Name);

    private async Task AddAsync(string key, params PermitAlert[] alerts) =>
        Assert.True(
            await Storage
                .Service<DossierStore>()
                .WriteAsync(Sample.Minimal(key, group: alerts[0].Group, alerts: [.. alerts]), Cancel)
        );
}
