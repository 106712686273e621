namespace Actors.SystemTests.Faults;

public sealed class FullDiskTests : IAsyncLifetime
{
    private readonly TemporaryFolder _disk = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        Prerequisites.Require(Prerequisite.Root);
        await new Shell().RunAsync($"mount -t tmpfs -o size=200m disk '{_disk.Path}'", Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        await new Shell().TryRunAsync($"umount --lazy '{_disk.Path}'", CancellationToken.None);
        _disk.Dispose();
    }

    [Fact]
    public async Task FullDisk_IsExplainedAndEmailed_AndSurvivesRestarts()
    {
        await using var town = await SmallTown.StartAsync(launcher: [], Path.Combine(_disk.Path, "data"));
        await town.Admin.PutAsync($"{SmallTown.CampaignPath}/sign-up", new { isPublished = true });
        var ticket = await town.IssueTicketAsync();
        await town.Api.StopAsync();
        await town.StartAgainAsync();
        await FillDiskAsync();

        await SignUpUntilRefusedAsync(town);
        Assert.Contains("The database is rejecting writes", await town.WaitForAlertAsync(), StringComparison.Ordinal);

        foreach (var stop in (Func<Task>[])[town.Api.KillAsync, town.Api.StopAsync])
        {
            await stop();
            await FillDiskAsync();
            await town.StartAgainAsync(path: "/api/status");
            await town.WaitForFindingAsync("nearly full");
            await SignUpUntilRefusedAsync(town);
        }

        await new Shell().RunAsync($"rm '{_disk.Path}/filler'", Cancellation);
        Assert.Equal("admitted", await town.ScanAsync(ticket));
        Assert.Equal(HttpStatusCode.OK, await SignUpAsync(town));

        // A clean stop deletes the files that SQLite needs to read the database.
        await town.Api.StopAsync();
        await FillDiskAsync();
        await town.StartAgainAsync(path: "/api/status");
        await town.WaitForFindingAsync("nearly full");
    }

    private static async Task SignUpUntilRefusedAsync(SmallTown town)
    {
        HttpStatusCode status;
        do
        {
            status = await SignUpAsync(town);
        } while (status is HttpStatusCode.OK);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
    }

    private static async Task<HttpStatusCode> SignUpAsync(SmallTown town)
    {
        using var visitor = town.Api.CreateClient(admin: false);
        using var form = new FormUrlEncodedContent([
            new("name", "Zoé"),
            new("email", $"{Guid.NewGuid():N}@example.org"),
        ]);
        using var response = await visitor.PostAsync("/events/fair".ToUri(), form, Cancellation);
        return response.StatusCode;
    }

    private async Task FillDiskAsync() =>
        await new Shell().TryRunAsync($"cat /dev/zero >>'{_disk.Path}/filler'", Cancellation);
}
