namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests that exports cannot inject spreadsheet formulas. A system test also opens them in LibreOffice.
/// </summary>
public sealed class ExportFormulaTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task StaysExport_OfAnAttendeeStillInside_EscapesTheNameAndHasNoDuration()
    {
        using var campaign = await api.NewCampaignAsync();
        var scan = TallyCampaign.CreateScan(await campaign.NewCertificateAsync(new { data = new { name = "=1+1" } }));
        await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events = new[] { scan } });

        var text = await campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{campaign.Slug}/stays.csv".ToUri(),
            Cancellation
        );

        var cells = text.Split('\n')[1].Split(',').Select(cell => cell.Trim('"')).ToList();
        Assert.Equal(("'=1+1", "", ""), (cells[0], cells[6], cells[7]));
        Assert.NotEmpty(cells[5]);
    }

    [Fact]
    public async Task CsvExport_HasNoCellThatStartsWithAFormula_WhateverTheSeparator()
    {
        using var campaign = await api.NewCampaignAsync();
        await FormulaInjections.CheckInAsync(campaign);

        var text = await campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{campaign.Slug}/attendance.csv".ToUri(),
            Cancellation
        );

        // Check more strictly than LibreOffice needs. Other spreadsheet programs start formulas with more characters,
        // and some split cells even inside quotes.
        var cells = text.Split(',', ';', '\t', '\r', '\n').Select(cell => cell.TrimStart(' ', '"', '\u200B'));
        Assert.Contains("=1+1", text, StringComparison.Ordinal);
        Assert.DoesNotContain(cells, cell => cell is ['=' or '+' or '-' or '@' or '＝' or '＋', ..]);
    }

    [Theory]
    [InlineData("=1+1")]
    [InlineData("'=1+1")]
    [InlineData("Ada; -Lovelace, ''+1")]
    [InlineData("'t Hooft, Jean-Paul")]
    public async Task Export_ImportedAgain_HasTheOriginalValue(string name)
    {
        using var source = await api.NewCampaignAsync();
        using var target = await api.NewCampaignAsync();
        var scan = TallyCampaign.CreateScan(await source.NewCertificateAsync(new { data = new { name } }));
        await source.SyncAsync(await source.NewReaderAsync(), new { events = new[] { scan } });
        var csv = await source.StaffClient.GetByteArrayAsync(
            $"/api/campaigns/{source.Slug}/attendance.csv".ToUri(),
            Cancellation
        );

        using var file = new ByteArrayContent(csv);
        using var imported = await target.StaffClient.PostAsync(
            $"/api/campaigns/{target.Slug}/import?suggestions=true".ToUri(),
            file,
            Cancellation
        );

        var list = await target.StaffClient.GetFromJsonAsync<JsonNode>(
            $"/api/campaigns/{target.Slug}/certificates",
            Cancellation
        );
        Assert.Equal(name, (string?)Assert.Single(list!["items"]!.AsArray())!["name"]);
    }
}
