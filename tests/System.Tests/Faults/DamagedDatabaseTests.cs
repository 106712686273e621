namespace Actors.SystemTests.Faults;

public sealed class DamagedDatabaseTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ZeroedPage_InTheScanLog_IsReportedAndEmailedUntilTheNamedBackupIsRestored()
    {
        await using var town = await SmallTown.StartAsync(launcher: []);
        var ticket = await town.IssueTicketAsync();
        await town.WaitForFindingAsync("on the same disk");
        await town.Api.StopAsync();
        town.Installation.ZeroFirstPageOf("tally_event");

        await town.StartAgainAsync();

        var command = (string)(await town.WaitForFindingAsync("The database is damaged"))["detail"]!;
        for (var attempt = 0; attempt < 5; attempt++)
        {
            Assert.Equal("unconfirmed", await town.ScanAsync(ticket));
        }

        Assert.NotNull(await town.FindFindingAsync("Scans at the doors are not being confirmed"));
        await town.Admin.GetAsync("/readyz");
        await town.Admin.PutAsync("/api/campaigns/other", new { name = "Other" });
        Assert.Contains(command, await town.WaitForAlertAsync(), StringComparison.Ordinal);

        await town.Api.StopAsync();
        var program = $"dotnet '{Programs.GetAssemblyPath(Programs.Api)}'";
        await new Shell().RunAsync($"actors() {{ {program} \"$@\"; }}; {command}", Cancellation);
        await town.StartAgainAsync();

        Assert.Equal("admitted", await town.ScanAsync(ticket));
        Assert.Null(await town.FindFindingAsync("damaged"));
        string text;
        do
        {
            text = await town.WaitForAlertAsync();
            Assert.DoesNotContain(command, text, StringComparison.Ordinal);
        } while (!text.Contains("No longer reported: The database is damaged", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("actors.db", "tally_certificate")]
    [InlineData("actors.db", "mail")]
    [InlineData("actors.db", "probe")]
    [InlineData("actors.db", "setting")]
    [InlineData("state.db", "grain_state")]
    public async Task ZeroedPage_Elsewhere_IsReportedByAProcessThatStaysReady(string file, string table)
    {
        await using var town = await SmallTown.StartAsync(launcher: []);
        await town.Api.StopAsync();
        town.Installation.ZeroFirstPageOf(table, file);

        await town.StartAgainAsync();

        await town.WaitForFindingAsync("The database is damaged");
        Assert.Null(await town.FindFindingAsync("not responding"));
        await town.Admin.GetAsync("/readyz");
    }

    [Theory]
    [InlineData("actors.db", "SchemaVersions")]
    [InlineData("state.db", "OrleansQuery")]
    public async Task ZeroedPage_ThatTheStartNeeds_EndsItWithTheWayOut(string file, string table)
    {
        await using var town = await SmallTown.StartAsync(launcher: []);
        await town.Api.StopAsync();
        town.Installation.ZeroFirstPageOf(table, file);

        await Assert.ThrowsAsync<InvalidOperationException>(town.StartAgainAsync);

        await Poll.UntilAsync(
            () =>
                town.Api.Output.Contains("The database is damaged. Stop Actors, and restore", StringComparison.Ordinal),
            Cancellation
        );
    }
}
