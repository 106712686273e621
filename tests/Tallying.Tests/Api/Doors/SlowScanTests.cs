using Microsoft.Data.Sqlite;

namespace Actors.Tallying.Tests.Api;

public sealed class SlowScanTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scans_WhileTheDatabaseIsLocked_AreAFindingThatNamesTheDatabase()
    {
        await using var api = new TallyApi();
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync(new { name = "North", enable_tallying = true });
        await using var page = await ReaderPage.ConnectAsync(api, reader);
        var tickets = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => campaign.NewCertificateAsync()));
        await ScanAsync(page, tickets[0]);
        api.Services.DetectSlowRequests();

        var file = Path.Combine(api.DataPath, SqliteDatabase.TablesFileName);
        await using (var connection = new SqliteConnection($"Data Source={file};Pooling=false"))
        {
            await connection.OpenAsync(Cancellation);
            await using var locking = await connection.BeginTransactionAsync(Cancellation);
            var outcomes = await Task.WhenAll(tickets.Skip(1).Select(ticket => ScanAsync(page, ticket)));
            Assert.All(outcomes, outcome => Assert.Matches("^(unconfirmed|unavailable)", outcome));
        }

        var finding = await api.Services.WaitForHistoryAsync(campaign.StaffClient, "requests were slow");
        Assert.Contains("The database was the cause", (string?)finding["message"]!["en"], StringComparison.Ordinal);
        Assert.Contains("ReadersHub.Scan", (string?)finding["detail"], StringComparison.Ordinal);
    }

    private static async Task<string?> ScanAsync(ReaderPage page, string certificate)
    {
        var (result, error) = await page.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate,
                @event = Guid.NewGuid(),
                timestamp = TallyCampaign.UnixSecondsNow,
            }
        );
        return error ?? (string?)result!["outcome"];
    }
}
