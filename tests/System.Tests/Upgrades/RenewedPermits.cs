namespace Actors.SystemTests.Upgrades;

/// <summary>Permits that were imported, renewed and withdrawn under version 2.2.0.</summary>
internal sealed class RenewedPermits(JsonClient admin)
{
    private const string Header = "Permit number,Last name,Valid from,Expiry date\n";
    private const string LastFile =
        Header
        + """
            RP-1,Lamb,2020-01-01,2020-12-31
            810002,Finch,2020-01-01,2097-12-31
            RP-4,Doyle,2020-01-01,2020-12-31
            """;
    private const string NextFile =
        Header
        + """
            RP-1,Lamb,2021-01-01,2097-12-31
            810002,Finch,2098-01-01,2098-12-31
            RP-4,Doyle,2021-01-01,2097-12-31
            """;

    private readonly Dictionary<string, JsonNode[]> _sheets = new(StringComparer.Ordinal);

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await ImportAsync(LastFile);
        await ImportAsync(NextFile);
        foreach (var search in (string[])["Lamb", "Finch", "Doyle"])
        {
            _sheets[search] = await SearchAsync(search);
        }

        await admin.PostAsync($"/api/permits/{_sheets["Doyle"][0]["id"]}/withdraw");
        await AssertChecksAsync();
    }

    public async Task ContinueAsync()
    {
        await AssertChecksAsync();
        Assert.Equal("""{"unchanged":3}""", await ImportAsync(NextFile));
        foreach (var holder in (string[])["Lamb", "Finch"])
        {
            var permit = Assert.Single(await SearchAsync(holder));
            Assert.Equal(2, permit["terms"]!.AsArray().Count);
            await admin.PostAsync($"/api/permits/{permit["id"]}/withdraw");
            Assert.Equal("invalid", await CheckSheetsAsync(holder));
            await admin.PostAsync($"/api/permits/{permit["id"]}/reinstate");
            Assert.Equal("valid", await CheckSheetsAsync(holder));
        }
    }

    private async Task AssertChecksAsync()
    {
        Assert.Equal("valid", await CheckSheetsAsync("Lamb"));
        Assert.Equal("valid", await CheckSheetsAsync("Finch"));
        Assert.Equal("invalid", await CheckSheetsAsync("Doyle"));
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
