using Actors.Privacy;
using ClosedXML.Excel;

namespace Actors.Permits.Tests.Api;

[Collection(PermitCollection.Name)]
public sealed class PermitRegisterTests(PermitApi api)
{
    private const string Term = ",,2020-01-31,2098-01-31\n";
    private const string Header = "Permit number,Last name,DOB,Valid from,Expiry date\n";

    private IGrainFactory Grains => api.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task Withdraw_EndsTheCheckAndTheCertificate_UntilThePermitIsReinstated()
    {
        var permit = await SendAsync("/api/permits", Describe("Okafor"));
        var path = $"/api/permits/{permit["id"]}";
        var number = (long)permit["number"]!;
        Assert.Equal(number, (long)(await SendAsync("/api/permits", Describe("Okafor")))["number"]!);
        Assert.Empty((await api.GetJsonAsync($"/api/dossiers/{permit["id"]}"))["alerts"]!.AsArray());
        await Grains.GetCampaignGrain("market").ApplyAsync(new CampaignChange("Market"));
        var issued = await SendAsync($"/api/dossiers/{permit["id"]}/certificate", """{"campaignId":"market"}""");
        using var handout = await api.SendAsync(HttpMethod.Get, $"{path}/handout.pdf");
        Assert.Equal("application/pdf", handout.Content.Headers.ContentType?.MediaType);

        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"{path}/withdraw");
        Assert.True((await Grains.GetCertificateGrain((Guid)issued["id"]!).GetAsync())!.Revoked);
        using var corrected = await api.SendAsync(HttpMethod.Put, path, Describe("Okafor-Diaz"));
        Assert.Equal(HttpStatusCode.OK, corrected.StatusCode);
        Assert.False(await IsValidAsync(number));

        using var reinstated = await api.SendAsync(HttpMethod.Post, $"{path}/reinstate");
        Assert.True(await IsValidAsync(number));
    }

    [Fact]
    public async Task Source_WithTheNumberOfAManualPermit_ChangesNeitherItNorAWithdrawal()
    {
        await SendAsync("/api/permits", Describe("Marchand", 720_001));
        var taken = await SendAsync("/api/permits", Describe("Other", 720_001));
        Assert.Equal("permit_number_taken", (string?)taken["code"]);
        var dossier = new SampleDossier().WithNumber(720_001).WithDates(api.Today, api.Today.AddDays(30));
        await api.PutDossierAsync(dossier);
        Assert.True(await IsValidAsync(720_001, "1990-12-10"));

        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"/api/permits/{dossier.Key}/withdraw");
        await api.PutDossierAsync(dossier.WithDates(api.Today, api.Today.AddDays(60)));
        dossier.Json["ds_key"] = ManualPermits.GetKey(720_001);
        using var overwritten = await api.SendAsync(HttpMethod.Put, $"/api/dossiers/{dossier.Key}", dossier.ToString());

        Assert.Equal(HttpStatusCode.BadRequest, overwritten.StatusCode);
        Assert.False(await IsValidAsync(720_001, "1990-12-10"));
        Assert.True(await IsValidAsync(720_001));
    }

    [Fact]
    public async Task Import_IsPreviewedRepeatedAndUndoneInTurn()
    {
        const string First =
            Header
            + "720011,Quist,2/3/1965,1/31/2020,1/31/2098\nAT-7,Quist,2/3/1970,1/31/2020,1/31/2098\n"
            + ",Quist,2/3/1975,1/31/2020,1/31/2098\n720012,Quist,2/3/1980,1/31/2020,1/31/2019";
        const string Second = Header + "720011,Quist,1965-02-03,2020-01-31,2021-01-31";

        Assert.Equal(
            """{"new":3,"refused":1}""",
            (await ImportAsync(First, "&answers=numbers:assign&preview=true"))["counts"]!.ToJsonString()
        );
        Assert.Equal(0, (int)(await api.GetJsonAsync("/api/permits?search=quist"))["total"]!);
        var first = await ImportAsync(First, "&answers=numbers:assign");
        Assert.Equal("""{"unchanged":3,"refused":1}""", (await ImportAsync(First))["counts"]!.ToJsonString());
        var stranger = await ImportAsync(Header + "720011,Other,1999-02-03,2020-01-31,2021-01-31");
        Assert.Equal("permit_number_taken", (string?)stranger["refused"]![0]!["code"]);
        var second = await ImportAsync(Second);
        Assert.False(await IsValidAsync(720_011));
        var imports = (await api.GetJsonAsync("/api/permits/imports"))["items"]!.AsArray();
        Assert.Equal(1, (int)imports.Single(item => (Guid)item!["id"]! == (Guid)first["id"]!)!["keptCount"]!);
        var register = api.Services.GetRequiredService<PermitRegister>();
        var kept = await register.ListKeptAsync((Guid)first["id"]!, TestContext.Current.CancellationToken);
        Assert.Equal(720_011, Assert.Single(kept).Number);

        await SendAsync($"/api/permits/imports/{second["id"]}/undo");
        Assert.True(await IsValidAsync(720_011));
        Assert.Equal(3, (int)(await SendAsync($"/api/permits/imports/{first["id"]}/undo"))["count"]!);
        Assert.Equal(0, (int)(await api.GetJsonAsync("/api/permits?search=quist"))["total"]!);
    }

    [Fact]
    public async Task UndoImport_PermitThatALaterFileListsToo_WaitsForTheUndoOfThatFile()
    {
        const string First = Header + "723811,Oake,1965-02-03,2020-01-31,2098-01-31";
        var first = await ImportAsync(First);
        var second = await ImportAsync(First + "\n723812,Oake,1970-02-03,2020-01-31,2098-01-31");

        Assert.Equal(0, await UndoAsync(first));
        var register = api.Services.GetRequiredService<PermitRegister>();
        var kept = await register.ListKeptAsync((Guid)first["id"]!, TestContext.Current.CancellationToken);
        Assert.Equal(723_811, Assert.Single(kept).Number);
        Assert.Equal(1, await UndoAsync(second));
        Assert.True(await IsValidAsync(723_811));
        Assert.Equal(1, await UndoAsync(first));

        async Task<int> UndoAsync(JsonNode import) =>
            (int)(await SendAsync($"/api/permits/imports/{import["id"]}/undo"))["count"]!;
    }

    [Fact]
    public async Task UndoImport_PermitWithdrawnSince_KeepsItWithdrawn()
    {
        const string Rows = Header + "720131,Prideaux,1965-02-03,2020-01-31,2098-01-31";
        var path = $"/api/permits/{ManualPermits.GetKey(720_131)}";
        var import = await ImportAsync(Rows);
        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"{path}/withdraw");

        Assert.Equal(0, (int)(await SendAsync($"/api/permits/imports/{import["id"]}/undo"))["count"]!);
        await ImportAsync(Rows);

        Assert.Equal("withdrawn", (string?)(await api.GetJsonAsync(path))["status"]);
        Assert.False(await IsValidAsync(720_131));
    }

    [Theory]
    [InlineData(720_121, "correct")]
    [InlineData(720_122, "renew")]
    [InlineData(720_123, "withdraw")]
    public async Task UndoImport_AfterADecisionThatLeftItsValues_KeepsThem(long number, string decision)
    {
        var grain = Grains.GetDossierGrain(ManualPermits.GetKey(number));
        var imported = new PermitEntry("", "Pell", new(1965, 2, 3), api.Today, api.Today, Purpose: "Market");
        var id = Guid.NewGuid();
        await grain.EnterAsync(new(imported with { Purpose = "Terrace" }));
        await grain.EnterAsync(new(imported, MayReplace: true, ImportId: id));
        var deciding = decision switch
        {
            "correct" => grain.EnterAsync(new(imported, MayReplace: true)),
            "renew" => grain.RenewAsync(imported.GetTerm(), importId: null, importSize: 0),
            _ => grain.SetWithdrawnAsync(isWithdrawn: true),
        };
        await deciding;

        Assert.False(await grain.UndoImportAsync(id));
    }

    [Fact]
    public async Task Import_OfUnnumberedRowsAtTheSameTime_CreatesAndCountsEachOnce()
    {
        var rows = Enumerable.Range(1960, 10).Select(year => $",Zabala,{year}-02-03,2020-01-31,2098-01-31");
        var file = Header + string.Join('\n', rows);

        var results = await Task.WhenAll(ImportAsync(file), ImportAsync(file), ImportAsync(file));

        Assert.Equal(10, results.Sum(result => (int?)result["counts"]!["new"]));
        Assert.Equal(10, (int)(await api.GetJsonAsync("/api/permits?search=zabala"))["total"]!);
    }

    [Fact]
    public async Task Enter_RetriedByAnImport_CountsForItAndIsUndoneAtOnce()
    {
        var grain = Grains.GetDossierGrain(ManualPermits.GetKey(720_021));
        var entry = new PermitEntry("", "Yilmaz", new(1965, 2, 3), api.Today, api.Today);
        var id = Guid.NewGuid();
        await grain.EnterAsync(new(entry, ImportId: id));

        Assert.Equal(SaveDossierStatus.Saved, await grain.EnterAsync(new(entry, ImportId: id)));
        Assert.True(await grain.UndoImportAsync(id));
        Assert.Null(await grain.GetAsync());
    }

    [Fact]
    public async Task Enter_WithoutANumber_ReplacesAWithdrawnPermitOnce()
    {
        var body = Describe("Wojcik", allowsDuplicate: true);
        var old = await SendAsync("/api/permits", body);
        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"/api/permits/{old["id"]}/withdraw");

        Assert.Equal("permit_withdrawn", (string?)(await SendAsync("/api/permits", Describe("WOJCIK")))["code"]);
        var permits = await Task.WhenAll(SendAsync("/api/permits", body), SendAsync("/api/permits", body));

        Assert.True(await IsValidAsync(Assert.Single(permits.Select(permit => (long)permit["number"]!).Distinct())));
        Assert.False(await IsValidAsync((long)old["number"]!));
    }

    [Fact]
    public async Task Import_OfAnErasedPermitWithoutANumber_IsRefused()
    {
        var permit = await SendAsync("/api/permits", Describe("Vasquez"));
        var key = (string)permit["id"]!;
        var erasures = api.Services.GetRequiredService<ErasureStore>();
        await erasures.RequestAsync(DossierErasureKinds.Dossier, key, TestContext.Current.CancellationToken);
        await Grains.GetDossierGrain(key).EraseAsync();

        const string Row = ",Vasquez,1965-02-03,2020-01-01,2098-01-01\n";
        var preview = await ImportAsync($"{Header}{Row}{permit["number"]}{Row}", "&preview=true");
        var result = await ImportAsync(Header + Row);

        Assert.Equal("""{"refused":2}""", preview["counts"]!.ToJsonString());
        Assert.Empty(preview["warnings"]!.AsArray());
        Assert.Equal("permit_number_retired", (string?)result["refused"]![0]!["code"]);
    }

    [Theory]
    [InlineData("AOT-2026-3", "ref-aot20263", 1, true)]
    [InlineData("N° 26/815", "ref-26-815", 3, true)]
    [InlineData("000816", "000816", 1, true)]
    [InlineData("Zone 817", "ref-Zone817", 4, false)]
    [InlineData("Taxi", "ref-Taxi", 1, false)]
    public async Task Check_ByTheOfficesOwnNumber_NeedsTheBirthDateAndFewHolders(
        string own,
        string asked,
        int holders,
        bool isValid
    )
    {
        var rows = Enumerable.Range(1965, holders).Select(year => $"{own},Ibsen,{year}-02-03,2020-01-31,2098-01-31");
        await ImportAsync(Header + string.Join('\n', rows));

        var right = await api.GetJsonAsync($"/api/v1/apt_validity_check/{asked}/1965-02-03");
        var wrong = await api.GetJsonAsync($"/api/v1/apt_validity_check/{asked}/1965-02-04");

        Assert.Equal(isValid ? "valid" : "invalid", (string?)right["status"]);
        Assert.Equal("invalid", (string?)wrong["status"]);
    }

    [Theory]
    [InlineData("720046,Roux,1991-06-05,2026-01-01,")]
    [InlineData("720046,Roux,unknown,2026-01-01,2098-01-01")]
    [InlineData("720046,Roux,,,2098-01-01")]
    [InlineData("720046,Roux,1991-06-05,,")]
    public async Task Import_WithAnIncompleteLastRow_RefusesItInsteadOfTakingItForATotal(string last)
    {
        var rows = Enumerable.Range(720_041, 5).Select(number => $"{number},Roux,1965-02-03,2020-01-31,2098-01-31");

        var result = await ImportAsync(Header + string.Join('\n', rows.Append(last)), "&preview=true");

        Assert.Equal("""{"new":5,"refused":1}""", result["counts"]!.ToJsonString());
    }

    [Fact]
    public async Task Check_OfAPermitWithoutABirthDate_NeedsItsCode_WhichOutlastsCorrections()
    {
        await ImportAsync("Licence No,Owner,Start date,Expiry date\n720051,Sailing Club,2020-01-31,2098-01-31");
        var permit = await api.GetJsonAsync($"/api/permits/{ManualPermits.GetKey(720_051)}");
        var code = (string)permit["checkCode"]!;

        Assert.EndsWith($"#720051/{code}", (string?)permit["checkUrl"], StringComparison.Ordinal);
        Assert.True(await IsValidAsync(720_051, code));
        Assert.False(await IsValidAsync(720_051, "0001-01-01"));
        Assert.False(await IsValidAsync(720_051, "0000000000"));
        var named = await api.GetJsonAsync($"/api/v1/apt_validity_check/720051/{code}");
        Assert.Equal("Sailing Club", (string?)named["data"]![0]!["nom"]);
        var stranger = await ImportAsync(Header + "720051,Rowing Club,,2020-01-31,2098-01-31");
        Assert.Equal("permit_number_taken", (string?)stranger["refused"]![0]!["code"]);

        await ImportAsync(Header + "720051,Sailing Club,1965-02-03,2020-01-31,2098-01-31");
        Assert.True(await IsValidAsync(720_051));
        var check = await api.GetJsonAsync($"/api/v1/apt_validity_check/720051/{code}");
        Assert.Equal("", (string?)check["data"]![0]!["date_de_naissance"]);
        Assert.Equal("*a***** ****", (string?)check["data"]![0]!["nom"]);
    }

    [Fact]
    public async Task Check_WithTheSheetOfAMergedPermit_PassesUntilThePermitIsWithdrawn()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var key = ManualPermits.GetKey(724_001);
        PermitTerm first = new(new(2019, 1, 1), new(2019, 12, 31));
        PermitTerm second = new(new(2020, 1, 1), new(2098, 12, 31));
        var entry = new PermitEntry("", "Canoe Club", BirthDate: null, second.Starts, second.Ends);
        var record = ManualPermits.ToDossier(key, entry) with
        {
            Group = ManualPermits.Group,
            CheckCode = "1111111111",
            EarlierTerms = [first],
            Merged = [new(724_001, "1111111111", first, null, null), new(724_002, "2222222222", second, null, null)],
        };
        var stored = StoredDossier.From(old: null, record, TimeProvider.System.GetUtcNow()) with { Version = 1 };
        await api.Services.GetRequiredService<DossierStore>().WriteAsync(stored, cancellation);
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                "INSERT INTO permit_merged (former_key, key) VALUES (@formerKey, @key)",
                new { key, formerKey = ManualPermits.GetKey(724_002) },
                cancellation
            );

        Assert.True(await IsValidAsync(724_001, "1111111111"));
        Assert.True(await IsValidAsync(724_002, "2222222222"));
        Assert.False(await IsValidAsync(724_002, "3333333333"));

        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"/api/permits/{key}/withdraw");
        Assert.False(await IsValidAsync(724_002, "2222222222"));
    }

    [Fact]
    public async Task Import_OfARenewalThatWasIssuedSeparately_AddsNoTermToTheRenewedPermit()
    {
        var renewed = new PermitEntry("", "Vasey", new(1965, 2, 3), new(2019, 1, 1), new(2019, 12, 31));
        var renewal = renewed with { Starts = new(2020, 1, 1), Ends = new(2098, 12, 31), Reference = "724011" };
        await Grains.GetDossierGrain(ManualPermits.GetKey(724_011)).EnterAsync(new(renewed));
        await Grains.GetDossierGrain(ManualPermits.GetKey(724_012)).EnterAsync(new(renewal));

        var result = await ImportAsync(Header + "724011,Vasey,1965-02-03,2020-01-01,2098-12-31");

        Assert.Equal("""{"unchanged":1}""", result["counts"]!.ToJsonString());
    }

    [Theory]
    [InlineData("M/061", "ref-M061", "2020-04-01,2097-03-31", "2097-04-01,2098-03-31")]
    [InlineData("M/062", "ref-M062", "2020-04-01,2097-03-31", "2097-03-01,2098-03-31")]
    [InlineData("M/063", "ref-M063", "2020-04-01,2097-03-31", "2019-04-01,2020-03-31")]
    [InlineData("720064", "720064", "2020-04-01,2097-03-31", "2097-04-01,2098-03-31")]
    [InlineData("720065", "720065", "2019-04-01,2020-03-31", "2020-04-01,2097-03-31")]
    public async Task Import_OfAnotherTerm_AddsItToThePermitOnce_AndTheCurrentOneIsValid(
        string own,
        string asked,
        string first,
        string second
    )
    {
        var start = $"{Header}{own},Trewin {own},1965-02-03,";
        await ImportAsync(start + first);

        Assert.Equal("""{"updated":1}""", (await ImportAsync(start + second))["counts"]!.ToJsonString());
        Assert.Equal("""{"unchanged":1}""", (await ImportAsync(start + second))["counts"]!.ToJsonString());
        Assert.Equal("""{"unchanged":1}""", (await ImportAsync(start + first))["counts"]!.ToJsonString());
        var check = await api.GetJsonAsync($"/api/v1/apt_validity_check/{asked}/1965-02-03");
        Assert.Equal("2097-03-31", (string?)check["data"]![0]!["date_de_fin_apt"]);
    }

    [Theory]
    [InlineData("RP-0111", "Ulmer")]
    [InlineData("720112", "Upjohn")]
    public async Task Import_OfSeveralTerms_MakesOnePermitWithTheLatestValues_AndIsUndone(string own, string name)
    {
        var start = $"Permit no,Name,Purpose,Start date,Expiry date\n{own},{name},";
        var history = $"{start}Van,2021-01-01,2021-12-31\n{own},{name},Bike,2020-01-01,2020-12-31";
        await ImportAsync(history);
        var renewal = await ImportAsync(start + "Car,2022-01-01,2098-12-31");

        Assert.Equal("""{"unchanged":2}""", (await ImportAsync(history))["counts"]!.ToJsonString());
        Assert.Equal("Car, valid, 3 terms", await SummarizeAsync(name));
        await SendAsync($"/api/permits/imports/{renewal["id"]}/undo");
        Assert.Equal("Van, expired, 2 terms", await SummarizeAsync(name));
    }

    [Theory]
    [InlineData("BEN SAID Ali,Pitch 1,2097-01-01", false)]
    [InlineData("Ali Ben Saïd,Pitch 2,2097-01-01", true)]
    [InlineData("Ali Ben Saïd,Pitch 2,2020-01-01", false)]
    public async Task Preview_OfAHoldersNewDates_FindsThePermit_AndWarnsIfValuesApplyEarly(string row, bool warns)
    {
        const string Start = "Permit no,Name,Purpose,Start date,Expiry date\nMAR-903,";
        await ImportAsync($"{Start}Ali Ben Saïd,Pitch 1,2020-01-01,2096-12-31");

        var preview = await ImportAsync($"{Start}{row},2097-12-31", "&preview=true");

        Assert.Equal("""{"updated":1}""", preview["counts"]!.ToJsonString());
        Assert.Equal(warns, preview["warnings"]!.AsArray().Any(item => (string?)item!["code"] == "applies_early"));
    }

    [Theory]
    [InlineData(720_911, "2097-01-01", "2097-12-31")]
    [InlineData(720_912, "2097-01-02", null)]
    public async Task Check_OfARenewedPermit_NamesTheNewEnd_UnlessThereIsAGap(int number, string starts, string? end)
    {
        var holder = $"{number},Penhale {number},1965-02-03";
        await ImportAsync($"{Header}{holder},2020-01-01,2096-12-31\n{holder},{starts},2097-12-31");

        var check = await api.GetJsonAsync($"/api/v1/apt_validity_check/{number}/1965-02-03");

        Assert.Equal(end, (string?)check["data"]![0]!["renewed_until"]);
    }

    [Fact]
    public async Task RenewalPreview_WithNullAmongTheIds_NamesTheField()
    {
        var problem = await SendAsync("/api/permits/renew/preview", """{"ids":["a",null]}""");

        Assert.Equal(400, (int?)problem["status"]);
        Assert.NotNull(problem["errors"]!["ids"]);
    }

    [Fact]
    public async Task Previews_AskAboutAnOverlap_AndCanBackdateALateRenewal()
    {
        await ImportAsync(Header + "720115,Usher,,2020-01-01,2020-12-31");

        var shifted = await ImportAsync(Header + "720115,Usher,,2020-02-01,2021-01-31", "&preview=true");
        var late = await SendAsync("/api/permits/renew/preview", """{"ids":["manual_720115"],"isBackdated":true}""");

        Assert.Equal("term-changed", (string?)shifted["questions"]![0]!["id"]);
        Assert.Equal("2021-12-31", (string?)late["permits"]![0]!["term"]!["ends"]);
    }

    [Fact]
    public async Task Enter_WithTheReferenceAndHolderOfAPermit_RenewsItOnce()
    {
        const string Body = """{"lastName":"Ugarte","reference":"RP-113","starts":"2022-01-01","ends":"2098-01-01"}""";
        await ImportAsync("Permit no,Name,Purpose,Start date,Expiry date\nRP-113,Ugarte,Van,2021-01-01,2021-12-31");

        var renewed = await SendAsync("/api/permits", Body);

        Assert.Equal($"{renewed}", $"{await SendAsync("/api/permits", Body)}");
        Assert.Equal("Van, valid, 2 terms", await SummarizeAsync("Ugarte"));
    }

    [Fact]
    public async Task Renew_AddsOneTerm_WhichACorrectionKeepsAndAWithdrawalEnds()
    {
        const string Next = """{"starts":"2098-01-02","ends":"2099-01-01"}""";
        var id = (await SendAsync("/api/permits", Describe("Urbain")))["id"];
        var path = $"/api/permits/{id}";
        var preview = await SendAsync("/api/permits/renew/preview", $$"""{"ids":["{{id}}"],"ends":"2099-01-01"}""");
        Assert.Equal(Next, preview["permits"]![0]!["term"]!.ToJsonString());

        var many = $$"""{"permits":[{"id":"{{id}}","term":{{Next}} }]}""";
        Assert.NotNull((await SendAsync("/api/permits/renew", many))["importId"]);
        Assert.Null((await SendAsync("/api/permits/renew", many))["importId"]);
        var overlap = await SendAsync($"{path}/renew", """{"starts":"2098-02-01","ends":"2099-02-01"}""");
        Assert.Equal("term_overlaps", (string?)overlap["code"]);
        using var corrected = await api.SendAsync(HttpMethod.Put, path, Describe("Urbaine"));
        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"{path}/withdraw");
        Assert.Equal(", withdrawn, 2 terms", await SummarizeAsync("Urbaine"));
        Assert.Equal("permit_withdrawn", (string?)(await SendAsync($"{path}/renew", Next))["code"]);

        using var removed = await api.SendAsync(HttpMethod.Delete, $"{path}/terms/2098-01-02");
        using var only = await api.SendAsync(HttpMethod.Delete, $"{path}/terms/2020-01-01");
        Assert.Equal("only_term", (string?)(await only.ReadJsonAsync())["code"]);
    }

    [Fact]
    public async Task Renew_AfterTheQrCodeWasReplacedTwice_ExtendsTheNewestCode()
    {
        const string Campaign = """{"campaignId":"replaced"}""";
        var id = (await SendAsync("/api/permits", Describe("Rosewarne")))["id"];
        await Grains.GetCampaignGrain("replaced").ApplyAsync(new CampaignChange("Replaced"));
        var first = await SendAsync($"/api/dossiers/{id}/certificate", Campaign);
        var second = await SendAsync($"/api/campaigns/replaced/certificates/{first["id"]}/replace");
        var newest = (Guid)(await SendAsync($"/api/campaigns/replaced/certificates/{second["id"]}/replace"))["id"]!;

        await SendAsync($"/api/permits/{id}/renew", """{"starts":"2098-01-02","ends":"2099-06-01"}""");

        var certificate = (await Grains.GetCertificateGrain(newest).GetAsync())!;
        Assert.Equal((false, 2099), (certificate.Revoked, certificate.ValidityEnd?.Year));
        Assert.Equal(newest, (Guid)(await SendAsync($"/api/dossiers/{id}/certificate", Campaign))["id"]!);
    }

    [Fact]
    public async Task Import_OfTheRenewalOfAnErasedPermit_IsRefused()
    {
        const string Renewal = Header + "RP-114,Uxley" + Term;
        await ImportAsync(Header + "RP-114,Uxley,,2019-01-31,2020-01-30");
        await ImportAsync(Renewal);
        var key = (string)(await api.GetJsonAsync("/api/permits?search=uxley"))["items"]![0]!["id"]!;
        var handler = api.Services.GetServices<IPersonalDataHandler>().OfType<DossierHandler>().Single();

        await handler.EraseAsync(key, TestContext.Current.CancellationToken);

        Assert.Equal("permit_number_retired", (string?)(await ImportAsync(Renewal))["refused"]![0]!["code"]);
    }

    [Theory]
    [InlineData("AF-071,Abel", "af 071,Baron")]
    [InlineData("AF-072,Caron", "AF-073,CARON")]
    [InlineData("720074,Luc Denis", "720075,DENIS Luc")]
    public async Task Import_OfADuplicate_WarnsWhetherTheOtherIsInTheFileOrStored(string first, string second)
    {
        var together = await ImportAsync(Header + first + Term + second + Term, "&preview=true");
        await ImportAsync(Header + first + Term);
        var later = await ImportAsync(Header + second + Term, "&preview=true");

        Assert.Equal("overlaps", (string?)together["warnings"]![0]!["code"]);
        Assert.Equal("overlaps", (string?)later["warnings"]![0]!["code"]);
    }

    [Theory]
    [InlineData("AF-081,Lebœuf", "AF-081,Lebeuf")]
    [InlineData("AF-082,Evrard", "AF-083,Evrard")]
    [InlineData("720084,Fabre", "720084,Favre")]
    public async Task Import_OfASimilarRow_CorrectsThePermitOnRequest(string first, string second)
    {
        await ImportAsync(Header + first + Term);

        var result = await ImportAsync(Header + second + Term, "&answers=corrections:correct");

        Assert.Equal("""{"updated":1}""", result["counts"]!.ToJsonString());
        Assert.Empty(result["warnings"]!.AsArray());
    }

    [Fact]
    public async Task Import_OfTwoReferencesForAPermitWithoutOne_UpdatesItAndAddsAnother()
    {
        const string Both = $"{Header}TER-121,Nankervis{Term}TER-124,Nankervis{Term}";
        await ImportAsync($"{Header},Nankervis{Term}");

        Assert.Equal("""{"new":1,"updated":1}""", (await ImportAsync(Both))["counts"]!.ToJsonString());
        Assert.Equal("""{"unchanged":2}""", (await ImportAsync(Both))["counts"]!.ToJsonString());
    }

    [Fact]
    public async Task Import_OfARowThatResemblesTwoPermits_CorrectsTheOneWithItsDates()
    {
        const string Columns = "Permit number,Last name,Purpose,Valid from,Expiry date\n";
        await ImportAsync($"{Columns}720101,Keast,D1,2020-01-31,2097-01-31\n720102,Keast,D2,2020-01-31,2098-01-31");

        await ImportAsync($"{Columns},Keast,D7,2020-01-31,2098-01-31", "&answers=corrections:correct");

        var permit = await api.GetJsonAsync($"/api/permits/{ManualPermits.GetKey(720_102)}");
        Assert.Equal("D7", (string?)permit["purpose"]);
    }

    [Fact]
    public async Task Import_OfADistantLastDay_WarnsUnlessItIsStored()
    {
        const string Start = Header + "720103,Lanyon,,2020-01-31,";

        var added = await ImportAsync(Start + "2072-04-15");
        var repeated = await ImportAsync(Start + "2072-04-15");
        var extended = await ImportAsync(Start + "2207-04-15");
        var corrected = await ImportAsync($"{Start}{api.Today.AddYears(5):O}");

        Assert.Equal("distant_end", (string?)added["warnings"]![0]!["code"]);
        Assert.Empty(repeated["warnings"]!.AsArray());
        Assert.Equal("distant_end", (string?)extended["warnings"]![0]!["code"]);
        Assert.Empty(corrected["warnings"]!.AsArray());
    }

    [Fact]
    public async Task Import_OfAnOldPermitWithTwoDigitYears_StartsItInThePast()
    {
        await ImportAsync(Header + "720104,Lifeboat,03/02/65,25/05/68,31/03/70");

        Assert.True(await IsValidAsync(720_104));
    }

    [Fact]
    public async Task Import_OfPeopleAndFirms_TakesEitherName()
    {
        const string Rows =
            $"Nom,Prénom,Raison sociale,DDN,Du,Au\nGarnier,Léa,{Term},,SARL Bois{Term},Luc,Scierie{Term}";

        var result = await ImportAsync(Rows, "&preview=true");

        Assert.Equal("""{"new":2,"refused":1}""", result["counts"]!.ToJsonString());
        Assert.Empty(result["questions"]!.AsArray());
    }

    [Fact]
    public async Task EnterOrCorrect_ADuplicate_NeedsOneConfirmation()
    {
        await SendAsync("/api/permits", Describe("Hamon"));
        var path = $"/api/permits/{(await SendAsync("/api/permits", Describe("Jamon")))["id"]}";

        var entered = await SendAsync("/api/permits", Describe("HAMON"));
        using var refused = await api.SendAsync(HttpMethod.Put, path, Describe("HAMON"));
        using var confirmed = await api.SendAsync(HttpMethod.Put, path, Describe("HAMON", allowsDuplicate: true));
        using var later = await api.SendAsync(HttpMethod.Put, path, Describe("hamon"));

        Assert.Equal("permit_overlaps", (string?)entered["code"]);
        Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode);
        Assert.Equal(HttpStatusCode.OK, later.StatusCode);
    }

    [Theory]
    [InlineData("en", 720_091)]
    [InlineData("fr", 720_095)]
    public async Task Export_HasWorkingCodes_IsAudited_AndImportsWithoutAChange(string language, int number)
    {
        var cancellation = TestContext.Current.CancellationToken;
        await ImportAsync($"{Header}{number},Imbert{Term}{number + 1},Joubert{Term}");
        await ImportAsync($"{Header}{number},Imbert,,2098-02-01,2099-01-31");
        await api.PutDossierAsync(new SampleDossier().WithNumber(number + 2).WithDates(api.Today, api.Today));
        var path = $"/api/permits/{ManualPermits.GetKey(number + 1)}";
        using var withdrawn = await api.SendAsync(HttpMethod.Post, $"{path}/withdraw");

        var file = await api.StaffClient.GetByteArrayAsync(
            $"/api/permits.xlsx?language={language}".ToUri(),
            cancellation
        );

        using var stream = new MemoryStream(file);
        using var book = new XLWorkbook(stream);
        var row = book.Worksheet(1).RowsUsed().Single(used => used.Cell("A").GetString() == $"{number}");
        Assert.Equal(2099, row.Cell("G").GetDateTime().Year);
        Assert.Matches("2020.*2098", row.LastCellUsed().GetString());
        var code = row.Cell("K").GetString();
        Assert.True(await IsValidAsync(number, code));
        Assert.EndsWith($"#{number}/{code}", row.Cell("L").GetString(), StringComparison.Ordinal);
        var log = await api.GetJsonAsync("/api/audit?descending=true");
        Assert.Contains("GET /api/permits.xlsx", log.ToJsonString(), StringComparison.Ordinal);

        using var deleted = await api.SendAsync(HttpMethod.Delete, path);
        using var body = new ByteArrayContent(file) { Headers = { ContentType = new("application/octet-stream") } };
        using var response = await api.StaffClient.PostAsync("/api/permits/import".ToUri(), body, cancellation);
        var counts = (await response.ReadJsonAsync())["counts"]!.AsObject();
        Assert.Equal(["skipped", "unchanged"], counts.Select(count => count.Key).Order(StringComparer.Ordinal));
    }

    private static string Describe(string lastName, long? number = null, bool allowsDuplicate = false) =>
        JsonSerializer.Serialize(
            new
            {
                number,
                lastName,
                allowsDuplicate,
                birthDate = "1965-02-03",
                starts = "2020-01-01",
                ends = "2098-01-01",
            }
        );

    private async Task<string> SummarizeAsync(string name)
    {
        var permit = Assert.Single((await api.GetJsonAsync($"/api/permits?search={name}"))["items"]!.AsArray())!;
        return $"{permit["purpose"]}, {permit["status"]}, {permit["terms"]!.AsArray().Count} terms";
    }

    private Task<JsonNode> ImportAsync(string file, string query = "") =>
        SendAsync($"/api/permits/import?suggestions=true{query}", file, "text/csv");

    private async Task<JsonNode> SendAsync(string path, string? body = null, string type = "application/json")
    {
        using var response = await api.SendAsync(HttpMethod.Post, path, body, type);
        return await response.ReadJsonAsync();
    }

    private async Task<bool> IsValidAsync(long number, string born = "1965-02-03") =>
        (string?)(await api.GetJsonAsync($"/api/v1/apt_validity_check/{number}/{born}"))["status"] == "valid";
}
