namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class BulkProgressConsoleTests(ConsoleHost host)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private BrokenTickets Broken => host.Factory.Services.GetRequiredService<BrokenTickets>();

    private BulkActionStore Store => host.Factory.Services.GetRequiredService<BulkActionStore>();

    [Fact]
    public async Task Block_InterruptedByAnOutage_IsAuditedAndShowsItsProgressAndResultAfterAReload()
    {
        var ada = await ImportAsync("reload-block");
        await using var page = await host.OpenPageAsync("/console/campaigns/reload-block/people");
        await page.RefreshUntilAsync(() => page.GetTexts("tbody .row-link").Length == 2);
        await page.TickRowAsync("Select all rows on this page");
        await page.ClickAsync("Block");
        Broken.TimeOut(ada);
        await page.SubmitExpectingErrorAsync("It continues by itself.");

        var audit = (await host.GetAsync("/api/audit?descending=true&limit=50")).ToJsonString();
        Assert.Contains("BlockTickets /console/campaigns/reload-block", audit, StringComparison.Ordinal);
        Assert.Matches($@"{ada.ToString()[..8]}\S+ block", audit);
        await using var reloaded = await host.OpenPageAsync("/console/campaigns/reload-block/people");
        await reloaded.RefreshUntilAsync(() => reloaded.ShowsText("In progress: 1 so far."));

        await RepairAndRemindAsync("reload-block", ada);
        await reloaded.RefreshUntilAsync(() => reloaded.ShowsText("2 tickets blocked."));
        await reloaded.ClickAsync("Close");
        await Poll.UntilAsync(async () => (await Store.ListAsync("reload-block", Cancellation)).IsEmpty, Cancellation);
    }

    [Fact]
    public async Task Undo_InterruptedByAnOutage_ShowsItsProgressAndResultAfterAReload()
    {
        var ada = await ImportAsync("reload-undo");
        await using var page = await host.OpenPageAsync("/console/campaigns/reload-undo/import/undo");
        await page.RefreshUntilAsync(() => page.ShowsText("Attendees to remove"));
        Broken.TimeOut(ada);
        await page.SubmitExpectingErrorAsync("It continues by itself.");

        await using var reloaded = await host.OpenPageAsync("/console/campaigns/reload-undo/import/undo");
        await reloaded.RefreshUntilAsync(() => reloaded.ShowsText("In progress: 1 so far."));
        await using var importPage = await host.OpenPageAsync("/console/campaigns/reload-undo/import");
        await importPage.RefreshUntilAsync(() => importPage.ShowsText("The last import is being undone…"));
        await RepairAndRemindAsync("reload-undo", ada);

        await reloaded.RefreshUntilAsync(() => reloaded.ShowsText("The import is undone."));
        Assert.Equal("2", reloaded.GetDefinitionValue("Attendees removed"));
        Assert.True((bool)(await host.GetAsync("/api/campaigns/reload-undo/imports/latest"))["undone"]!);
    }

    [Fact]
    public async Task Undo_ThatKeepsATicket_SaysWhatToDoNowOnceItIsDone()
    {
        var ada = await ImportAsync("undo-kept");
        await host.PostAsync($"/api/campaigns/undo-kept/certificates/{ada}/check-in", new { eventId = Guid.NewGuid() });
        await using var page = await host.OpenPageAsync("/console/campaigns/undo-kept/import/undo");
        await page.RefreshUntilAsync(() => page.ShowsText("After the undo"));

        await page.SubmitAsync();

        page.ShouldShow("Select them to revoke or delete them.");
        Assert.False(page.ShowsText("After the undo"));
    }

    [Fact]
    public async Task Revoke_BySearchWithACorruptTicket_FailsAndNamesItWithoutStoringTheName()
    {
        Broken.Corrupt(await ImportAsync("bulk-corrupt"));
        using var body = JsonContent.Create(new { filter = new { search = "Veld" } });

        using var response = await host.AdminClient.PostAsync(
            "/api/campaigns/bulk-corrupt/certificates/revoke".ToUri(),
            body,
            Cancellation
        );

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        await using var page = await host.OpenPageAsync("/console/campaigns/bulk-corrupt/people");
        await page.RefreshUntilAsync(() => page.ShowsText("1 ticket revoked. 1 needs your attention."));
        Assert.Equal(["Ada Veld"], page.GetTexts(".bulk-refusals li"));
        var action = Assert.Single(await Store.ListAsync("bulk-corrupt", Cancellation));
        var stored = ColumnTypes.ToJson(new { action, items = await Store.ListItemsAsync(action.Id, Cancellation) });
        Assert.DoesNotContain("Veld", stored, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Imports two attendees, and returns Ada's ticket.</summary>
    private async Task<Guid> ImportAsync(string slug)
    {
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug });
        using var file = new StringContent("Name\nAda Veld\nBo Veld", Encoding.UTF8, "text/csv");
        using var response = await host.AdminClient.PostAsync(
            $"/api/campaigns/{slug}/import".ToUri(),
            file,
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        return (Guid)
            Assert.Single(await host.ListItemsAsync($"/api/campaigns/{slug}/certificates?search=Ada Veld"))["id"]!;
    }

    /// <summary>This host has the real clock, so the test delivers the reminder's tick.</summary>
    private async Task RepairAndRemindAsync(string slug, Guid ticket)
    {
        var action = Assert.Single(await Store.ListAsync(slug, Cancellation));
        Broken.Repair(ticket);
        var grain = host.Factory.Services.GetRequiredService<IGrainFactory>().GetBulkActionGrain(slug, action.Id);
        await grain.AsReference<IRemindable>().ReceiveReminder("resume", default);
    }
}
