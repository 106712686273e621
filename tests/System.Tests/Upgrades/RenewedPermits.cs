using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Renewals that version 2.0.0 stores as separate permits, and that the upgrade turns into terms.</summary>
internal sealed class RenewedPermits(JsonClient admin, Installation installation)
{
    private const string Header = "Permit number,Last name,Valid from,Expiry date\n";
    private const string LastFile =
        Header
        + """
            RP-1,Lamb,2020-01-01,2020-12-31
            810002,Finch,2020-01-01,2097-12-31
            RP-3,Tate,2020-01-01,2020-12-31
            RP-4,Doyle,2020-01-01,2020-12-31
            """;
    private const string NextFile =
        Header
        + """
            RP-1,Lamb,2021-01-01,2097-12-31
            810002,Finch,2098-01-01,2098-12-31
            RP-3,Robin Tate,2021-01-01,2097-12-31
            RP-4,Doyle,2021-01-01,2097-12-31
            """;
    private const string ListValidCodes =
        "SELECT campaign FROM tally_certificate WHERE campaign = 'parking' AND NOT revoked";

    private readonly Dictionary<string, JsonNode[]> _sheets = new(StringComparer.Ordinal);

    /// <summary>Runs on version 2.0.0.</summary>
    public async Task BeginAsync()
    {
        await ImportAsync(LastFile);
        await ImportAsync(NextFile);
        foreach (var search in (string[])["Lamb", "Finch", "Tate", "Doyle"])
        {
            _sheets[search] = await SearchAsync(search);
        }

        await admin.PostAsync($"/api/permits/{_sheets["Doyle"][0]["id"]}/withdraw");
        await admin.PutAsync("/api/campaigns/parking", new { name = "Parking" });
        foreach (var sheet in _sheets["Finch"])
        {
            await admin.PostAsync($"/api/dossiers/{sheet["id"]}/certificate", new { campaignId = "parking" });
        }

        Assert.Equal("invalid valid", await CheckSheetsAsync("Lamb"));
        Assert.Equal("valid invalid", await CheckSheetsAsync("Finch"));
    }

    public async Task ContinueAsync()
    {
        Assert.Equal("invalid valid", await CheckSheetsAsync("Tate"));
        Assert.Equal("invalid valid", await CheckSheetsAsync("Doyle"));
        Assert.Equal("""{"unchanged":4}""", await ImportAsync(LastFile));
        Assert.Equal("""{"unchanged":4}""", await ImportAsync(NextFile));
        Assert.Equal(2, installation.Query(ListValidCodes).Count);
        foreach (var holder in (string[])["Lamb", "Finch"])
        {
            var renewal = _sheets[holder][1];
            Assert.Equal(2, Assert.Single(await SearchAsync($"{renewal["number"]}"))["terms"]!.AsArray().Count);
            Assert.Equal("valid valid", await CheckSheetsAsync(holder));
            await admin.PostAsync($"/api/permits/{renewal["id"]}/withdraw");
            Assert.Equal("invalid invalid", await CheckSheetsAsync(holder));
            await admin.PostAsync($"/api/permits/{renewal["id"]}/reinstate");
            Assert.Equal("valid valid", await CheckSheetsAsync(holder));
        }

        Assert.Empty(installation.Query(ListValidCodes));
    }

    private async Task<string> ImportAsync(string file)
    {
        using var content = new StringContent(file, Encoding.UTF8, "text/csv");
        return (await admin.PostAsync("/api/permits/import?suggestions=true", content))["counts"]!.ToJsonString();
    }

    private async Task<JsonNode[]> SearchAsync(string text) =>
        [.. (await admin.GetAsync($"/api/permits?search={text}&sort=ends"))["items"]!.AsArray().OfType<JsonNode>()];

    private async Task<string> CheckSheetsAsync(string search)
    {
        var answers = await Task.WhenAll(
            _sheets[search]
                .Select(sheet => admin.GetAsync($"/api/v1/apt_validity_check/{sheet["number"]}/{sheet["checkCode"]}"))
        );
        return string.Join(' ', answers.Select(answer => answer["status"]));
    }
}
