namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>These tests have a console of their own, because a loss of data concerns the whole installation.</summary>
public sealed class DataLossConsoleTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    private const string Confirm = "Confirm the loss and resume";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EventPage_AfterALoss_ExplainsItUntilAnAdministratorConfirms()
    {
        await host.PutAsync("/api/campaigns/fair", new { name = "Fair" });
        var services = host.Factory.Services;
        var lostAt = TimeProvider.System.GetUtcNow().AddMinutes(1);
        await services.GetRequiredService<EpochStore>().ReportMissingWriteAsync(lostAt, Cancellation);
        await services
            .GetRequiredService<Tables>()
            .WriteAsync(
                $"""
                INSERT INTO tally_lost_ticket (certificate, {LostTicketStore.ValueColumns})
                VALUES (@id, 'fair', 'Ada', 'ada', 'ada@example.org', NULL, @id, FALSE, @lostAt, FALSE)
                """,
                new { id = Guid.NewGuid(), lostAt },
                Cancellation
            );
        var organiser = await host.SignInWithScopesAsync("console.read", "tally.read");
        await using var staffPage = await host.OpenPageAsync("/console/campaigns/fair/readers", user: organiser);
        staffPage.ShouldShow("The data up to");
        Assert.False(staffPage.ShowsText(Confirm));
        await staffPage.ClickAsync("View the lost tickets");
        staffPage.ShouldHaveRow("Ada", "Fair", "The old ticket stays revoked");

        await using var status = await host.OpenPageAsync("/console/status");
        status.ShouldShow("The data up to");
        await status.ClickAndConfirmAsync(Confirm, "Have you added the lost tickets again?");

        await using var eventPage = await host.OpenPageAsync("/console/campaigns/fair/readers");
        Assert.False(eventPage.ShowsText("are paused"));
        Assert.False(staffPage.ShowsText("Clear the list"));

        await eventPage.ClickAsync("View the lost tickets");
        await eventPage.ClickAndConfirmAsync("Clear the list", "Have you added all these people again?");
        eventPage.ShouldShow("No lost tickets are known.");
    }
}
