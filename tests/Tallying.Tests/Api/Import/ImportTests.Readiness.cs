namespace Actors.Tallying.Tests.Api;

// The days of imported ticket types, and the readiness check on imported tickets.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Readiness_DayTypesImportedBeforeOrAfterThePreset_IsClearUntilTheEventMoves(bool importsFirst)
    {
        const string Csv = "Name,Ticket type\nAda,Monday\nBob,Dienstag\nCy,Full pass";
        await _campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                startDate = "2037-01-05",
                endDate = "2037-01-06",
            }
        );
        var secret = Guid.NewGuid().ToString();
        await PostToCampaignAsync("readers", new { name = "Door", secret });
        await _campaign.SyncAsync(secret, new { events = Array.Empty<object>() });
        if (importsFirst)
        {
            await ImportAsync(Csv);
            Assert.Equal(["type_named_like_day 2"], await ListFindingsAsync());
        }

        await PostToCampaignAsync("presets/several-days", new { });
        await ImportAsync(Csv);
        Assert.Empty(await ListFindingsAsync());

        await _campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                startDate = "2037-01-12",
                endDate = "2037-01-13",
            }
        );
        Assert.Equal(["type_outside_event 2"], await ListFindingsAsync());
        Assert.Equal(2, (int)(await _campaign.GetAsync("/certificates?finding=type_outside_event"))["total"]!);

        await _campaign.PutAsync(
            "",
            new
            {
                name = "Finished",
                startDate = "2020-01-12",
                endDate = "2020-01-13",
            }
        );
        Assert.Empty(await ListFindingsAsync());
    }

    [Fact]
    public async Task Readiness_ShortBarcodes_AreReportedUntilStaffChoose()
    {
        await ImportAsync(ConferenceCsv);
        Assert.Contains("barcodes_online_only 4", await ListFindingsAsync());

        await _campaign.PutAsync("", new { name = "Fair", offlineGuessableBarcodes = false });

        Assert.Equal(["zone_without_reader"], await ListFindingsAsync());
    }

    private async Task PostToCampaignAsync(string path, object body)
    {
        var uri = $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
        using var response = await _campaign.StaffClient.PostAsJsonAsync(uri, body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task<string[]> ListFindingsAsync()
    {
        var findings = (await _campaign.GetAsync("/readiness"))["items"]!.AsArray();
        return [.. findings.Select(finding => $"{finding!["code"]} {finding["tickets"]}".TrimEnd())];
    }
}
