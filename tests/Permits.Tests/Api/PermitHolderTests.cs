using Actors.Api.Auth;
using Actors.Api.Permits;
using Actors.Privacy;

namespace Actors.Permits.Tests.Api;

[Collection(PermitCollection.Name)]
public sealed class PermitHolderTests(PermitApi api)
{
    private const string Born = "1961-04-05";
    private const string Header = "Permit number,First name,Surname,Date of birth,Start date,End date\n";

    [Fact]
    public async Task Correct_AnotherPersonWithTheSameBirthDate_GivesThemACodeAndNothingOfTheFormerHolder()
    {
        var path = await EnterAsync(761_001, "Irma", "Tollund");

        var successor = await SendAsync(HttpMethod.Put, path, Describe("Pavel", "Yardley", Born));
        var repeated = await SendAsync(HttpMethod.Put, path, Describe("Pavel", "Yardley", Born, isNewHolder: true));

        Assert.False(await IsValidAsync($"761001/{Born}"));
        Assert.True(await IsValidAsync(successor["checkUrl"]!.ToString().Split('#')[1]));
        Assert.Null(successor["email"]);
        var audit = await api.GetJsonAsync("/api/audit?descending=true&search=manual_761001");
        Assert.Contains(audit["items"]!.AsArray(), item => (string?)item!["action"] is "permits.change_permit_holder");
        Assert.Equal((string?)successor["checkUrl"], (string?)repeated["checkUrl"]);
    }

    [Fact]
    public async Task Correct_LaterToAFormerHoldersBirthDate_KeepsTheFormerLinkInvalid()
    {
        var path = await EnterAsync(761_002, "Odile", "Ferrant");
        await SendAsync(HttpMethod.Put, path, Describe("Bruno", "Ashdown", "1970-01-02"));
        Assert.True(await IsValidAsync("761002/1970-01-02"));

        await SendAsync(HttpMethod.Put, path, Describe("Bruno", "Ashdown", Born));

        Assert.False(await IsValidAsync($"761002/{Born}"));
    }

    [Fact]
    public async Task Correct_AnotherNameOfTheSamePerson_KeepsTheLinkAndTheAddress()
    {
        var path = await EnterAsync(761_003, "Wanda", "Pellow");

        var corrected = await SendAsync(HttpMethod.Put, path, Describe("Sam", "Iveson", Born, isNewHolder: false));

        Assert.True(await IsValidAsync($"761003/{Born}"));
        Assert.Equal("holder@example.org", (string?)corrected["email"]);
    }

    [Fact]
    public async Task Import_AnotherPersonWithTheSameBirthDate_NeedsAnAnswer_AndIsNotUndone()
    {
        const string Second = $"{Header}761004,Hugo,Stanier,{Born},2020-01-01,2098-01-01";
        var first = await ImportAsync($"{Header}761004,Nell,Garside,{Born},2020-01-01,2098-01-01");
        Assert.Equal("permit_number_taken", (string?)(await ImportAsync(Second))["refused"]![0]!["code"]);

        var transfer = await ImportAsync(Second, "&answers=corrections:transfer");
        await SendAsync(HttpMethod.Post, $"/api/permits/imports/{transfer["id"]}/undo", body: null);
        await SendAsync(HttpMethod.Post, $"/api/permits/imports/{first["id"]}/undo", body: null);

        var permit = await api.GetJsonAsync("/api/permits/manual_761004");
        Assert.Equal("Stanier", (string?)permit["lastName"]);
        Assert.False(await IsValidAsync($"761004/{Born}"));
        Assert.True(await IsValidAsync($"761004/{permit["checkCode"]}"));
    }

    [Theory]
    [InlineData(761_007, Born, "Hawken", false)]
    [InlineData(761_008, Born, "Jelbert", true)]
    [InlineData(761_009, null, "Kitto", false)]
    public async Task NewHolder_EndsTheFormerSheetAndQrCode(long number, string? born, string successor, bool isInFile)
    {
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await grains.GetCampaignGrain("successors").ApplyAsync(new CampaignChange("Successors"));
        var body = Describe("Tamsin", $"Bolitho {number}", born);
        body["number"] = number;
        var permit = await SendAsync(HttpMethod.Post, "/api/permits", body);
        var formerLink = permit["checkUrl"]!.ToString().Split('#')[1];
        var dossier = grains.GetDossierGrain($"{permit["id"]}");
        var formerCode = (await dossier.IssueCertificateAsync("successors")).Certificate!.Id;
        Assert.True(await IsValidAsync(formerLink));

        if (isInFile)
        {
            var row = $"{number},Grace,{successor},{born},2020-01-01,2098-01-01";
            await ImportAsync(Header + row, "&answers=corrections:transfer");
        }
        else
        {
            await SendAsync(HttpMethod.Put, $"/api/permits/{permit["id"]}", Describe("Grace", successor, born));
        }

        Assert.False(await IsValidAsync(formerLink));
        Assert.True((await grains.GetCertificateGrain(formerCode).GetAsync())!.Revoked);
        var newCode = (await dossier.IssueCertificateAsync("successors")).Certificate!.Id;
        Assert.False((await grains.GetCertificateGrain(newCode).GetAsync())!.Revoked);
    }

    [Fact]
    public async Task Import_ChangesTheBirthDateOfAPermitWithACheckCode_KeepsItsSheet()
    {
        var path = await EnterAsync(761_010, "Lowenna", "Nance");
        var successor = await SendAsync(HttpMethod.Put, path, Describe("Digory", "Spargo", Born));

        var import = await ImportAsync($"{Header}761010,Digory,Spargo,1961-04-06,2020-01-01,2098-01-01");

        Assert.Equal("""{"updated":1}""", import["counts"]!.ToJsonString());
        Assert.DoesNotContain("needs_new_sheet", import["warnings"]!.AsArray().Select(item => (string?)item!["code"]));
        Assert.True(await IsValidAsync(successor["checkUrl"]!.ToString().Split('#')[1]));
    }

    [Theory]
    [InlineData("Girard", "1972-03-12", "AOT-27-012")]
    [InlineData("Boulangerie Vasseur", "", "T/27/0044")]
    public async Task Import_OfTheOldFileAfterANewHolder_GivesTheFormerOneNoPermit(
        string name,
        string born,
        string reference
    )
    {
        var file = $"{Header}{reference},,{name},{born},2020-01-01,2098-01-01";
        await ImportAsync(file);
        var listed = await api.GetJsonAsync($"/api/permits?search={Uri.EscapeDataString(name)}");
        var successor = Describe("Karim", $"Haddad {reference}", "1990-07-14");
        successor["reference"] = reference;
        await SendAsync(HttpMethod.Put, $"/api/permits/{listed["items"]![0]!["id"]}", successor);

        var import = await ImportAsync(file);

        Assert.Equal("""{"skipped":1}""", import["counts"]!.ToJsonString());
    }

    [Fact]
    public async Task Export_OfANewHolder_HasNoTermOrCheckOfTheFormerOne()
    {
        var first = Describe("Edda", "Marsh", Born);
        first["number"] = 761_006;
        first["starts"] = "2018-01-01";
        first["ends"] = "2018-12-31";
        var key = $"{(await SendAsync(HttpMethod.Post, "/api/permits", first))["id"]}";
        var dossier = api.Services.GetRequiredService<IGrainFactory>().GetDossierGrain(key);
        await dossier.RenewAsync(new(new(2020, 1, 1), new(2098, 1, 1)), importId: null, importSize: 0);
        Assert.True(await IsValidAsync($"761006/{Born}"));
        Assert.Contains(new DateOnly(2018, 1, 1), await ExportAsync("dossier"));
        Assert.NotEmpty(await ExportAsync("checks"));

        await SendAsync(HttpMethod.Put, $"/api/permits/{key}", Describe("Otto", "Quill", "1970-01-02"));

        Assert.Empty(await ExportAsync("checks"));
        Assert.Empty(await ExportAsync("terms"));
        Assert.Contains(new DateOnly(2020, 1, 1), await ExportAsync("dossier"));

        async Task<List<object?>> ExportAsync(string name)
        {
            var handler = api.Services.GetServices<IPersonalDataHandler>().OfType<DossierHandler>().Single();
            var sections = await handler.ExportAsync(key, TestContext.Current.CancellationToken);
            var items = sections!.Single(section => section.Name == name).Items;
            return [.. items.SelectMany(item => item).Select(field => field.Value)];
        }
    }

    [Fact]
    public async Task Source_NamesAnotherPerson_RevokesTheQrCode()
    {
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await grains.GetCampaignGrain("holders").ApplyAsync(new CampaignChange("Holders"));
        var sample = new SampleDossier().WithNumber(761_005).WithDates(api.Today, api.Today.AddDays(30));
        await api.PutDossierAsync(sample);
        var dossier = grains.GetDossierGrain(sample.Key);
        var code = grains.GetCertificateGrain((await dossier.IssueCertificateAsync("holders")).Certificate!.Id);
        var renamed = (await dossier.GetAsync())!.Record with { FirstName = "Ulla", LastName = "Renwick" };
        await dossier.SaveAsync(renamed, isBulk: false);
        Assert.False((await code.GetAsync())!.Revoked);

        await dossier.SaveAsync(
            renamed with
            {
                FirstName = "Ivo",
                LastName = "Castell",
                BirthDate = new(1970, 1, 2),
            },
            isBulk: false
        );

        Assert.True((await code.GetAsync())!.Revoked);
        Assert.True(await IsValidAsync("761005/1970-01-02"));
    }

    [Theory]
    [InlineData(761_020, Born)]
    [InlineData(761_021, null)]
    public async Task ReplaceSheet_EndsTheLostLinkOnce_AlsoAfterACorrection(long number, string? born)
    {
        var body = Describe("Morwen", $"Tregear {number}", born);
        body["number"] = number;
        body["email"] = "holder@example.org";
        var lost = await SendAsync(HttpMethod.Post, "/api/permits", body);
        var path = $"/api/permits/{lost["id"]}";

        await ReplaceAsync();
        var replaced = await api.GetJsonAsync(path);
        await ReplaceAsync();
        await SendAsync(HttpMethod.Put, path, Describe("Morwenna", $"Tregear {number}", born, isNewHolder: false));

        Assert.False(await IsValidAsync(lost["checkUrl"]!.ToString().Split('#')[1]));
        Assert.True(await IsValidAsync(replaced["checkUrl"]!.ToString().Split('#')[1]));
        Assert.Equal((born, "holder@example.org"), ((string?)replaced["birthDate"], (string?)replaced["email"]));
        var audit = await api.GetJsonAsync($"/api/audit?descending=true&search={lost["id"]}");
        Assert.Contains(audit["items"]!.AsArray(), item => (string?)item!["action"] is "permits.replace_permit_sheet");

        Task ReplaceAsync() =>
            api
                .Services.GetRequiredService<PermitRegisterService>()
                .ReplaceSheetAsync(
                    new Caller("clerk", "Clerk", [PermitScopes.Write], BaseUrl: "http://localhost"),
                    $"{lost["id"]}",
                    (string?)lost["checkCode"],
                    TestContext.Current.CancellationToken
                );
    }

    private static JsonObject Describe(
        string firstName,
        string lastName,
        string? birthDate,
        bool? isNewHolder = null
    ) =>
        new()
        {
            ["firstName"] = firstName,
            ["lastName"] = lastName,
            ["birthDate"] = birthDate,
            ["starts"] = "2020-01-01",
            ["ends"] = "2098-01-01",
            ["isNewHolder"] = isNewHolder,
        };

    private async Task<string> EnterAsync(long number, string firstName, string lastName)
    {
        var body = Describe(firstName, lastName, Born);
        body["number"] = number;
        body["email"] = "holder@example.org";
        return $"/api/permits/{(await SendAsync(HttpMethod.Post, "/api/permits", body))["id"]}";
    }

    private Task<JsonNode> ImportAsync(string file, string query = "") =>
        SendAsync(HttpMethod.Post, $"/api/permits/import?suggestions=true{query}", file, "text/csv");

    private async Task<JsonNode> SendAsync(
        HttpMethod method,
        string path,
        object? body,
        string type = "application/json"
    )
    {
        using var response = await api.SendAsync(method, path, body?.ToString(), type);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }

    private async Task<bool> IsValidAsync(string numberAndSecret) =>
        (string?)(await api.GetJsonAsync($"/api/v1/apt_validity_check/{numberAndSecret}"))["status"] is "valid";
}
