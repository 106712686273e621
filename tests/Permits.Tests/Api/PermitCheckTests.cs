namespace Actors.Permits.Tests.Api;

/// <summary>Tests the public route that checks whether a work permit is valid.</summary>
[Collection(PermitCollection.Name)]
public sealed class PermitCheckTests(PermitApi api)
{
    private static readonly DateTimeOffset s_decisionTime = new(2026, 1, 6, 10, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Check_ValidPermit_ReturnsTheSpecifiedResponseBody()
    {
        var (first, last) = (api.Today.AddDays(-10), api.Today.AddDays(20));
        var dossier = new SampleDossier()
            .WithNumber(200_001)
            .WithState("closed", s_decisionTime)
            .WithDates(first, last);
        var contract = JsonNode.Parse("""{"value":"CDD","type_de_champ":{"libelle":"Type de contrat"}}""");
        dossier.Json["ds_data"]!["champs"]!.AsArray().Add(contract);
        await api.PutDossierAsync(dossier);

        var response = await CheckPermitAsync("200001", "1990-12-10");

        Assert.Equal(
            $$$"""{"status":"valid","data":[{"type":"autorisation","ds_id":200001,"siret":"12345678900011","prenom":"*d*","nom":"*o******","date_de_naissance":"1990-12-10","has_expired":false,"date_de_debut_apt":"{{{first:yyyy-MM-dd}}}","date_de_fin_apt":"{{{last:yyyy-MM-dd}}}","champs":[{"value":"CDD","type_de_champ":{"libelle":"Type de contrat"}}]}]}""",
            response
        );
    }

    [Theory]
    [InlineData(1, 20)]
    [InlineData(-20, -1)]
    public async Task Check_FutureOrExpiredPermit_IsInvalid(int first, int last)
    {
        var number = 200_100 + last;
        await api.PutDossierAsync(
            new SampleDossier()
                .WithNumber(number)
                .WithState("closed", s_decisionTime)
                .WithDates(api.Today.AddDays(first), api.Today.AddDays(last))
        );

        Assert.Equal("""{"status":"invalid","data":[]}""", await CheckPermitAsync($"{number}", "1990-12-10"));
    }

    [Theory]
    [InlineData("12345", "1990-12-10")]
    [InlineData("abcdef", "1990-12-10")]
    [InlineData("-200001", "1990-12-10")]
    [InlineData("99999999999999999999999", "1990-12-10")]
    [InlineData("200001", "1990-13-10")]
    [InlineData("200001", "10-12-1990")]
    public async Task Check_MalformedNumberOrDate_IsInvalid(string number, string birthDate) =>
        Assert.Equal("""{"status":"invalid","data":[]}""", await CheckPermitAsync(number, birthDate));

    [Fact]
    public async Task Check_IsRecorded()
    {
        await api.PutDossierAsync(
            new SampleDossier().WithNumber(200_300).WithState("closed", s_decisionTime).WithDates(api.Today, api.Today)
        );
        await CheckPermitAsync("200300", "1990-12-10");

        var recorded = (await api.GetJsonAsync("/api/permits/checks?number=200300"))["items"]!.AsArray();

        Assert.True((bool)Assert.Single(recorded)!["isValid"]!);
    }

    [Fact]
    public async Task Check_RepeatedOften_IsAlwaysAnsweredButNotAlwaysRecorded()
    {
        await api.PutDossierAsync(
            new SampleDossier().WithNumber(200_302).WithState("closed", s_decisionTime).WithDates(api.Today, api.Today)
        );

        for (var i = 0; i < 30; i++)
        {
            Assert.Equal("valid", (string?)JsonNode.Parse(await CheckPermitAsync("200302", "1990-12-10"))!["status"]);
        }

        Assert.Equal(20, (await api.GetJsonAsync("/api/permits/checks?number=200302"))["items"]!.AsArray().Count);
    }

    [Fact]
    public async Task ListChecks_WithACursor_ContinuesWithOlderChecks()
    {
        await CheckPermitAsync("200301", "1990-12-10");
        await api.PutDossierAsync(new SampleDossier().WithNumber(200_301).WithDates(api.Today, api.Today));
        await CheckPermitAsync("200301", "1990-12-10");

        var newest = await api.GetJsonAsync("/api/permits/checks?number=200301&limit=1");
        var older = await api.GetJsonAsync($"/api/permits/checks?number=200301&cursor={newest["cursor"]}");

        Assert.True((bool)Assert.Single(newest["items"]!.AsArray())!["isValid"]!);
        Assert.False((bool)Assert.Single(older["items"]!.AsArray())!["isValid"]!);
        Assert.Null(older["cursor"]);
    }

    [Fact]
    public async Task Check_FromAnotherOrigin_IsAllowedByCors()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/apt_validity_check/200001/1990-12-10")
        {
            Headers = { { "Origin", "https://workinfrance.example.org" } },
        };
        using var response = await api.CreateClient().SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal("*", Assert.Single(response.Headers.GetValues("Access-Control-Allow-Origin")));
    }

    private async Task<string> CheckPermitAsync(string number, string birthDate)
    {
        using var response = await api.StaffClient.GetAsync(
            $"/api/v1/apt_validity_check/{number}/{birthDate}".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
    }
}
