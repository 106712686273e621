namespace Actors.Permits.Tests.Stores;

public abstract class AlertStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private AlertStore Alerts => Storage.GetService<AlertStore>();

    [Fact]
    public async Task List_InPages_OrdersByTimeKeyAndCode()
    {
        await AddAsync(
            "b",
            PermitSample.CreateAlert("b", AlertCode.StartMissing, opened: 1),
            PermitSample.CreateAlert("b", AlertCode.EndMissing, closed: 9),
            PermitSample.CreateAlert("b", AlertCode.TooLong, opened: 1)
        );
        await AddAsync(
            "a",
            PermitSample.CreateAlert("a", AlertCode.StartMissing, opened: 2),
            PermitSample.CreateAlert("a", AlertCode.InitiatedTooLong, opened: 1, closed: 3)
        );
        Storage.Restart();

        var listed = new List<PermitAlert>();
        while (
            await Alerts.ListAsync(new AlertFilter(), listed.LastOrDefault(), 2, Cancellation)
                is { IsEmpty: false } page
        )
        {
            listed.AddRange(page);
        }

        Assert.Equal(["b 101", "a 500", "b 100", "b 103", "a 100"], listed.Select(FormatKey));
        Assert.Equal(PermitSample.CreateAlert("b", AlertCode.EndMissing, closed: 9), listed[0]);
    }

    [Fact]
    public async Task List_WithAFilter_ReturnsMatchingAlerts()
    {
        await AddAsync(
            "a",
            PermitSample.CreateAlert("a", AlertCode.StartMissing, opened: 3, mail: AlertMail.Sent),
            PermitSample.CreateAlert("a", AlertCode.EndMissing, opened: 2, closed: 4),
            PermitSample.CreateAlert("a", AlertCode.TooLong, opened: 1)
        );
        await AddAsync(
            "b",
            PermitSample.CreateAlert("b", AlertCode.StartMissing, group: PermitSample.AinDepartment),
            PermitSample.CreateAlert(
                "b",
                AlertCode.TooLong,
                group: PermitSample.AinDepartment,
                closed: 1,
                mail: AlertMail.None
            )
        );

        Assert.Equal(["b 100", "a 103", "a 100"], await ListKeysAsync(new AlertFilter(IsOpen: true)));
        Assert.Equal(["b 103", "a 101"], await ListKeysAsync(new AlertFilter(IsOpen: false)));
        Assert.Equal(["b 100", "a 103", "a 101"], await ListKeysAsync(new AlertFilter(Mail: AlertMail.ToSend)));
        Assert.Equal(["b 100", "a 103"], await ListKeysAsync(new AlertFilter(IsOpen: true, AlertMail.ToSend)));
        Assert.Empty(await ListKeysAsync(new AlertFilter(IsOpen: false, AlertMail.Sent)));
        var last = PermitSample.CreateAlert("a", AlertCode.TooLong, opened: 1);
        Assert.Equal(
            ["a 100"],
            (await Alerts.ListAsync(new AlertFilter(IsOpen: true), last, 10, Cancellation)).Select(FormatKey)
        );
    }

    [Fact]
    public async Task Count_CountsOpenAlertsByDepartment()
    {
        await AddAsync(
            "a",
            PermitSample.CreateAlert("a", AlertCode.StartMissing, opened: 3),
            PermitSample.CreateAlert("a", AlertCode.EndMissing, closed: 4),
            PermitSample.CreateAlert("a", AlertCode.TooLong)
        );
        await AddAsync("b", PermitSample.CreateAlert("b", AlertCode.StartMissing, opened: 2));
        await AddAsync("c", PermitSample.CreateAlert("c", AlertCode.TooLong, group: PermitSample.AinDepartment));

        Assert.Equal(
            [("01", 1L), ("75", 3L)],
            (await Alerts.CountOpenAsync(Cancellation)).Select(count => (count.Key, count.Value)).Order()
        );
    }

    [Fact]
    public async Task Search_FiltersByHandledAndSnoozed()
    {
        await AddAsync(
            "a",
            PermitSample.CreateAlert("a", AlertCode.StartMissing),
            PermitSample.CreateAlert("a", AlertCode.EndMissing, closed: 4)
        );
        await AddAsync(
            "b",
            PermitSample.CreateAlert("b", group: PermitSample.AinDepartment) with
            {
                HandledAt = null,
                SnoozedUntil = null,
            }
        );

        Assert.Equal(["a 100"], await SearchAsync(new(Open: true, Handled: true, Snoozed: true)));
        Assert.Equal(["a 101", "b 103"], await SearchAsync(new(Snoozed: false)));
        Assert.Equal(["b 103"], await SearchAsync(new("01", AlertCode.TooLong, Handled: false)));
        Assert.Equal(["a 101", "a 100"], await SearchAsync(new(), new("A", "code", Descending: true)));
        Assert.Empty(await SearchAsync(new(Snoozed: true), days: 1));
        Assert.Empty(await SearchAsync(new("\0")));

        async Task<IEnumerable<string>> SearchAsync(AlertSearch search, ListQuery? query = null, int days = 0) =>
            (
                await Alerts.SearchAsync(search, query ?? new(), PermitSample.Noon.AddDays(days), Cancellation)
            ).Items.Select(FormatKey);
    }

    private static string FormatKey(PermitAlert alert) => $"{alert.Key} {(int)alert.Code}";

    private async Task<IEnumerable<string>> ListKeysAsync(AlertFilter filter) =>
        (await Alerts.ListAsync(filter, after: null, 10, Cancellation)).Select(FormatKey);

    private async Task AddAsync(string key, params PermitAlert[] alerts) =>
        Assert.True(
            await Storage
                .GetService<DossierStore>()
                .WriteAsync(
                    PermitSample.CreateMinimalDossier(key, group: alerts[0].Group, alerts: [.. alerts]),
                    Cancellation
                )
        );
}
