using Actors.Api.Auth;
using Actors.Api.Permits;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests the public route that checks whether a work permit is valid.</summary>
[Collection(PermitCollection.Name)]
public sealed class PermitCheckTests(PermitApi api)
{
    private const string Invalid = """{"status":"invalid","data":[]}""";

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

    [Fact]
    public async Task Check_ExpiredPermit_IsInvalid()
    {
        await PutAcceptedAsync(200_099, first: -20, last: -1);

        Assert.Equal(Invalid, await CheckPermitAsync("200099", "1990-12-10"));
    }

    [Fact]
    public async Task Check_DossierBeforeItsFirstDay_IsValidWithAFlag_OnlyForItsBirthDateAndUntilWithdrawn()
    {
        await PutAcceptedAsync(200_120, first: 3, last: 20);

        var answer = JsonNode.Parse(await CheckPermitAsync("200120", "1990-12-10"))!;

        Assert.Equal("valid", (string?)answer["status"]);
        Assert.True((bool)answer["data"]![0]!["has_not_begun"]!);
        Assert.Equal($"{api.Today.AddDays(3):O}", (string?)answer["data"]![0]!["date_de_debut_apt"]);
        Assert.Equal(Invalid, await CheckPermitAsync("200120", "1990-12-11"));
        (await api.SendAsync(HttpMethod.Post, "/api/permits/123-200120/withdraw")).EnsureSuccessStatusCode();
        Assert.Equal(Invalid, await CheckPermitAsync("200120", "1990-12-10"));
    }

    [Theory]
    [InlineData(200_130, "200130", false)]
    [InlineData(200_131, "200131", true)]
    [InlineData(200_132, "ref-UP-200132", true)]
    public async Task Check_EnteredPermitBeforeOrBetweenItsTerms_IsInvalidAndNamesTheNextTerm(
        int number,
        string asked,
        bool hasPastTerm
    )
    {
        var starts = $"{api.Today.AddDays(3):O}";
        var holder = $"{number},UP-{number},Early {number},1990-12-10";
        var past = hasPastTerm ? $"{holder},2020-01-01,2020-12-31\n" : "";
        var file =
            $"Permit number,Reference,Name,Date of birth,Start,End\n{past}{holder},{starts},{api.Today.AddDays(9):O}";
        (await api.SendAsync(HttpMethod.Post, "/api/permits/import", file, "text/csv")).EnsureSuccessStatusCode();

        var answer = JsonNode.Parse(await CheckPermitAsync(asked, "1990-12-10"))!;

        Assert.Equal("invalid", (string?)answer["status"]);
        Assert.Empty(answer["data"]!.AsArray());
        Assert.Equal(starts, (string?)answer["upcoming"]!["date_de_debut_apt"]);
        Assert.Equal(Invalid, await CheckPermitAsync(asked, "1990-12-11"));
    }

    [Theory]
    [InlineData("123-200140", true)]
    [InlineData("123200140", true)]
    [InlineData("123 – 200 140", true)]
    [InlineData("n° 123-200140", true)]
    [InlineData("200-140", true)]
    [InlineData("no. 200140", true)]
    [InlineData("Nr. 200140", true)]
    [InlineData("n.º 200140", true)]
    [InlineData("№ 200140", true)]
    [InlineData("رقم ٢٠٠١٤٠", true)]
    [InlineData("124-200140", false)]
    [InlineData("23-200140", false)]
    [InlineData("AB-200140", false)]
    public async Task CheckAndWarden_FindEverySpellingOfANumber_ButNoOtherText(string typed, bool isFound)
    {
        await PutAcceptedAsync(200_140, first: -1, last: 20);
        var warden = new Caller("warden", "Warden", [PermitScopes.Lookup], BaseUrl: "http://localhost");

        var found = await api
            .Services.GetRequiredService<WardenService>()
            .LookUpPermitAsync(warden, typed, kind: null, TestContext.Current.CancellationToken);

        Assert.Equal(isFound ? 200_140 : null, found.SingleOrDefault()?.Number);
        foreach (var asked in new[] { typed, $"ref-{typed}" }.Select(Uri.EscapeDataString))
        {
            var answer = JsonNode.Parse(await CheckPermitAsync(asked, "1990-12-10"))!;
            Assert.Equal(isFound ? "valid" : "invalid", (string?)answer["status"]);
            Assert.Equal(Invalid, await CheckPermitAsync(asked, "1990-12-11"));
        }
    }

    [Fact]
    public async Task Check_ByADossiersKey_IsLoggedUnderItsNumber_AlsoIfItFails()
    {
        await PutAcceptedAsync(200_150, first: -1, last: 20);

        await CheckPermitAsync("123-200150", "1990-12-11");

        Assert.Single((await api.GetJsonAsync("/api/permits/checks?number=200150"))["items"]!.AsArray());
        Assert.Single((await api.GetJsonAsync("/api/permits?search=no.%20200150"))["items"]!.AsArray());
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

    private Task<JsonNode> PutAcceptedAsync(int number, int first, int last) =>
        api.PutDossierAsync(
            new SampleDossier()
                .WithNumber(number)
                .WithState("closed", s_decisionTime)
                .WithDates(api.Today.AddDays(first), api.Today.AddDays(last))
        );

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
