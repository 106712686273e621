namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a ticket admits only its holder after it was replaced, transferred or blocked.</summary>
public sealed class WithdrawnTicketTests(WalkInApi api) : IClassFixture<WalkInApi>, IAsyncLifetime
{
    private const string Barcode = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string OtherBarcode = "yyt6w9ykuea4n5zaapy648y2dcfg8weq";
    private const string Header = "Ticket number,Name,Email,Barcode";

    private readonly GoldenImports _imports = new(api);
    private TallyCampaign _campaign = null!;
    private TestDoor _door = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _door = await TestDoor.CreateAsync(_campaign);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("short code")]
    [InlineData("barcode")]
    [InlineData("UUID")]
    [InlineData("QR text")]
    public async Task Search_ByACodeOfALostTicket_FindsOnlyTheRevokedTicket(string kind)
    {
        var lost = await ImportAdaAsync(Barcode);
        var qrText = (string)(await _campaign.GetAsync($"/certificates/{lost.Uuid}"))["qrcodeText"]!;
        await PostAsync($"certificates/{await ReplaceAsync(lost.Uuid)}/replace");
        var search = kind switch
        {
            "short code" => lost.Code,
            "barcode" => Barcode,
            "QR text" => qrText,
            _ => lost.Uuid,
        };

        var atDesk = await PostAsync("desk/search", new { search });
        var inList = await _campaign.GetAsync($"/certificates?search={Uri.EscapeDataString(search)}");

        Assert.Equal([$"{lost.Uuid} revoked"], Describe(atDesk, "id", "status"));
        Assert.Equal([$"{lost.Uuid} revoked"], Describe(inList, "id", "status"));
    }

    [Fact]
    public async Task Search_ByTheNameOnALostTicket_SaysThatItWasReplaced()
    {
        var lost = await ImportAdaAsync();
        Assert.Equal(["false"], Describe(await PostAsync("desk/search", new { search = "Veld" }), "isReplacement"));

        await ReplaceAsync(lost.Uuid);

        Assert.Equal(["true"], Describe(await PostAsync("desk/search", new { search = "Veld" }), "isReplacement"));
    }

    [Fact]
    public async Task CheckIn_OfALostTicketAtTheDesk_IsRefusedAndLeavesTheNewTicketUnused()
    {
        var lost = await ImportAdaAsync();
        var replacement = await ReplaceAsync(lost.Uuid);

        Assert.Equal("revoked", (string?)(await PostAsync($"certificates/{lost.Uuid}/check-in"))["answer"]);
        Assert.Equal("admitted", await _door.AskAsync(replacement));

        // A check-out with the lost ticket would let its finder free the new one for another entry.
        await PostAsync($"certificates/{lost.Uuid}/check-out");
        Assert.Equal("duplicate", await _door.AskAsync(replacement));
    }

    [Fact]
    public async Task Import_OfTheSameTicketNumberWithAnotherPerson_WithdrawsTheFormerCodeAndLink()
    {
        await ImportAsync(Encoding.UTF8.GetString(SampleFiles.Read("import/transfer-1.csv")));
        var ada = await GetOnlyTicketAsync();
        var second = Encoding.UTF8.GetString(SampleFiles.Read("import/transfer-2.csv"));

        Assert.Equal("1 transferred, transferred", await ImportAsync(second));
        Assert.Equal("1 unchanged", await ImportAsync(second));

        using var page = await _campaign.AnonymousClient.GetAsync($"{ada.Page}&language=en".ToUri(), Cancellation);
        var html = await page.Content.ReadAsStringAsync(Cancellation);
        Assert.Equal(HttpStatusCode.Gone, page.StatusCode);
        Assert.Contains("This ticket has been transferred", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Kern", html, StringComparison.Ordinal);
        Assert.Equal("revoked", await _door.AskAsync(ada.Uuid));
        Assert.Equal(["Bo Kern bo@example.org T-1"], await ListAsync("name", "email", "reference"));
        Assert.Equal("admitted", await _door.AskAsync((await GetOnlyTicketAsync()).Uuid));
    }

    [Fact]
    public async Task Import_TransferOfAUsedTicket_KeepsItUsed_AlsoWhenItIsTakenBack()
    {
        await _door.AskAsync((await ImportAdaAsync()).Uuid);

        await ImportAsync($"{Header}\nT-1,Bo Kern,bo@example.org");
        var bo = await GetOnlyTicketAsync();
        Assert.Equal("duplicate", await _door.AskAsync(bo.Uuid));

        await ImportAsync($"{Header}\nT-1,Ada Veld,ada@example.org", "answers=former-holders:transfer");
        Assert.Equal("revoked", await _door.AskAsync(bo.Uuid));
        Assert.Equal("duplicate", await _door.AskAsync((await GetOnlyTicketAsync()).Uuid));
    }

    [Fact]
    public async Task Import_OfTheFormerHolderWithANewBarcode_DoesNotAddItToTheNewHoldersTicket()
    {
        await TransferAsync((await ImportAdaAsync()).Uuid, "Bo Kern");

        var summary = await ImportAsync($"{Header}\nT-1,Ada Veld,ada@example.org,{Barcode}");

        Assert.Equal("1 unchanged, change_kept, barcode_lost", summary);
        using var lookup = await _campaign.LookUpBarcodeAsync(_door.Reader, Barcode);
        Assert.Equal(HttpStatusCode.NotFound, lookup.StatusCode);
    }

    [Fact]
    public async Task Import_SimilarNameOverATicketAddedByHand_OffersATransfer()
    {
        var body = new { data = new { name = "Paul Martin" }, metadata = new { reference = "T-1" } };
        var former = await _campaign.NewCertificateAsync(body);

        await ImportAsync($"{Header}\nT-1,Paul Durand", "answers=differences:file,likely-corrections:transfer");

        Assert.Equal("revoked", await _door.AskAsync(former));
    }

    [Fact]
    public async Task TicketId_AtTheDoorOrInALink_NeverLeadsToTheCurrentCertificate()
    {
        var lost = await TestTicket.IssueAsync(_campaign, "Ada Veld");
        var current = await TestTicket.LoadAsync(_campaign, await ReplaceAsync(await ReplaceAsync(lost.Uuid)));
        var withOldKey = new Uri($"{current.Page.GetLeftPart(UriPartial.Path)}{lost.Page.Query}");
        var withNewKey = new Uri($"{lost.Page.GetLeftPart(UriPartial.Path)}{current.Page.Query}");

        foreach (
            var link in (Uri[])
                [lost.Page, lost.GetFileUrl("ticket.pdf"), lost.GetFileUrl("event.ics"), withOldKey, withNewKey]
        )
        {
            using var response = await _campaign.AnonymousClient.GetAsync(link, Cancellation);
            var content = await response.Content.ReadAsStringAsync(Cancellation);
            Assert.Contains(response.StatusCode, (HttpStatusCode[])[HttpStatusCode.Gone, HttpStatusCode.NotFound]);
            Assert.DoesNotContain(current.Code, content, StringComparison.Ordinal);
        }

        Assert.Equal("revoked", await _door.AskAsync(lost.Uuid));
        Assert.Equal("admitted", await _door.AskAsync(current.Uuid));
    }

    [Fact]
    public async Task Revoke_OfALostTicket_RevokesItsReplacement()
    {
        var lost = await ImportAdaAsync();
        var replacement = await ReplaceAsync(lost.Uuid);

        await _campaign.RevokeAsync(lost.Uuid);

        Assert.Equal("revoked", await _door.AskAsync(replacement));
    }

    [Theory]
    [InlineData("POST", "/replace")]
    [InlineData("POST", "/revoke")]
    [InlineData("PATCH", "")]
    public async Task Command_ForTheFormerHoldersTicket_DoesNotReachTheNewHolders(string method, string action)
    {
        var ada = await ImportAdaAsync();
        var bo = await TransferAsync(ada.Uuid, "Bo Kern");
        using var request = new HttpRequestMessage(new HttpMethod(method), GetUri($"certificates/{ada.Uuid}{action}"));
        request.Content = JsonContent.Create(new { blocked = true });

        using var response = await _campaign.StaffClient.SendAsync(request, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.Conflict, "certificate_transferred");
        Assert.Equal("admitted", await _door.AskAsync(bo));
    }

    [Fact]
    public async Task Transfer_OfATicketWithANote_DoesNotPassTheNoteOn()
    {
        var ada = await _campaign.NewCertificateAsync(new { data = new { name = "Ada" }, note = "Wheelchair" });

        var bo = await TransferAsync(ada, "Bo Kern");

        Assert.Null((await _campaign.GetAsync($"/certificates/{bo}"))["note"]);
    }

    [Theory]
    [InlineData(Barcode, "1 transferred, transferred, barcode_transferred", "admitted")]
    [InlineData(OtherBarcode, "1 transferred, transferred", "revoked")]
    [InlineData("", "1 transferred, transferred, barcode_withdrawn", "revoked")]
    public async Task Import_Transfer_KeepsTheBarcodeOnlyIfTheFileListsIt(string listed, string summary, string answer)
    {
        await ImportAdaAsync(Barcode);

        Assert.Equal(summary, await ImportAsync($"{Header}\nT-1,Bo Kern,bo@example.org,{listed}"));

        var owner = await TallyCampaign.ReadDataAsync(await _campaign.LookUpBarcodeAsync(_door.Reader, Barcode));
        Assert.Equal(answer, await _door.AskAsync((string)owner["certificate"]!));
    }

    [Theory]
    [InlineData("transfer", "Bo Kern ", "revoked")]
    [InlineData("same", "Bo Kern ", "admitted")]
    [InlineData("skip", "Ada Veld ada@example.org", "admitted")]
    public async Task Import_AnotherNameWithoutAnAddress_Asks(string choice, string attendee, string oldCodeAnswer)
    {
        const string File = $"{Header}\nT-1,Bo Kern";
        var ada = await ImportAdaAsync();

        using var unanswered = await SendImportAsync(File, query: "");
        await unanswered.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "questions_open");
        await ImportAsync(File, $"answers=likely-transfers:{choice}");

        Assert.Equal([attendee], await ListAsync("name", "email"));
        Assert.Equal(oldCodeAnswer, await _door.AskAsync(ada.Uuid));
    }

    [Fact]
    public async Task Import_TransferAfterStaffCorrectedTheFormerHolder_DoesNotKeepHerAddress()
    {
        var ada = await ImportAdaAsync();
        var corrected = new
        {
            data = new { name = "Ada Velde" },
            metadata = new { email = "ada@example.net", reference = "T-1" },
        };
        await TallyCampaign.ReadDataAsync(
            await _campaign.StaffClient.PostAsJsonAsync(
                $"/qrcode/{_campaign.Slug}/save-certificate/{ada.Uuid}",
                corrected,
                Cancellation
            )
        );

        await ImportAsync($"{Header}\nT-1,Bo Kern,bo@example.org", "answers=holder-conflicts:transfer");

        Assert.Equal(["Bo Kern bo@example.org"], await ListAsync("name", "email"));
        Assert.Equal("revoked", await _door.AskAsync(ada.Uuid));
    }

    [Fact]
    public async Task Transfer_ByStaff_IsIdempotent_AndSurvivesTheShopsOldFile()
    {
        var ada = await ImportAdaAsync(Barcode);

        var bo = await TransferAsync(ada.Uuid, "Bo Kern");
        Assert.Equal(bo, await TransferAsync(ada.Uuid, "Bo Kern"));
        using var second = await SendAsync($"certificates/{ada.Uuid}/transfer", new { data = new { name = "Cy" } });
        await second.ShouldBeProblemAsync(HttpStatusCode.Conflict, "certificate_revoked");

        await ImportAsync($"{Header}\nT-1,Ada Veld,ada@example.net,{Barcode}", "suggestions=true");
        Assert.Equal([$"{bo} Bo Kern  T-1"], await ListAsync("id", "name", "email", "reference"));
        Assert.Equal("revoked", await _door.AskAsync(ada.Uuid));
    }

    [Fact]
    public async Task DataRequest_OfAFormerHolder_DoesNotReachTheNewHolder()
    {
        var name = $"Ada {Guid.NewGuid():N}";
        await ImportAsync($"{Header}\nT-1,{name},ada@example.org");
        await ReplaceAsync((await GetOnlyTicketAsync()).Uuid);
        await ImportAsync($"{Header}\nT-1,Bo Kern,bo@example.org");
        var bo = await GetOnlyTicketAsync();

        var found = await PostAsync("/api/privacy/search", new { term = name });
        var record = Assert.Single(Assert.Single(found["groups"]!.AsArray())!["records"]!.AsArray())!;
        var selection = new { records = new[] { new { kind = "attendee", id = (string)record["id"]! } } };
        var export = await PostAsync("/api/privacy/export", selection);
        Assert.DoesNotContain("Kern", export.ToJsonString(), StringComparison.Ordinal);
        await PostAsync("/api/privacy/erasures", selection);
        await Poll.UntilAsync(
            async () => !(bool)(await PostAsync("/api/privacy/erasures/status", selection))["pending"]!,
            Cancellation
        );

        Assert.Empty((await PostAsync("/api/privacy/search", new { term = name }))["groups"]!.AsArray());
        Assert.Equal(["Bo Kern"], await ListAsync("name"));
        Assert.Equal("admitted", await _door.AskAsync(bo.Uuid));
    }

    [Theory]
    [InlineData(null, $",Ada Veld,,{Barcode}", false)]
    [InlineData(null, $",Ada Veld,,{Barcode}", true)]
    [InlineData(null, ",Ada Veld", false)]
    [InlineData("ada@example.org", "T-1,Ada Veld,ada@example.org", false)]
    public async Task Import_OfAWalkInsNamesake_CreatesATicketThatAVoidLeavesAlone(
        string? email,
        string row,
        bool isWalkInReplaced
    )
    {
        var (reader, walkIn) = await AdmitWalkInAsync(email);
        if (isWalkInReplaced)
        {
            await ReplaceAsync(walkIn);
        }

        Assert.Equal("1 new, walk_in_namesake", await ImportAsync($"{Header}\n{row}"));
        await PostAsync($"readers/{reader}/void");

        var buyer = Assert.Single((await _campaign.GetAsync("/certificates?status=expected"))["items"]!.AsArray())!;
        Assert.Equal("admitted", await _door.AskAsync((string)buyer["id"]!));
    }

    [Fact]
    public async Task Void_OfAWalkInWhomStaffLinkedToAPurchase_LeavesTheTicketValid()
    {
        var (reader, walkIn) = await AdmitWalkInAsync(email: null);
        await TallyCampaign.ReadDataAsync(
            await _campaign.StaffClient.PostAsJsonAsync(
                $"/qrcode/{_campaign.Slug}/save-certificate/{walkIn}",
                new { data = new { name = "Ada Veld" }, metadata = new { reference = "T-1" } },
                Cancellation
            )
        );
        await ImportAdaAsync();

        await PostAsync($"readers/{reader}/void");

        Assert.Equal("admitted", await _door.AskAsync(walkIn));
    }

    [Fact]
    public async Task BlockedTicket_IsNotMailedAndGetsNoBadge()
    {
        var ada = await ImportAdaAsync();
        await BlockAsync(ada.Uuid);

        var mailing = await PostAsync("mailing", new { subject = "Your ticket", text = "Hello" });
        using var resent = await SendAsync($"mails/{ada.Uuid}");
        using var sheet = await GetAsync("codes.pdf");
        using var badge = await GetAsync($"codes.pdf?certificateIds={ada.Uuid}");

        Assert.Equal(0, (int)mailing["count"]!);
        Assert.Equal(0, (int)(await _campaign.GetAsync("/mailing"))["counts"]!["people"]!);
        await resent.ShouldBeProblemAsync(HttpStatusCode.Conflict, "certificate_blocked");
        await sheet.ShouldBeProblemAsync(HttpStatusCode.NotFound, "no_codes");
        await badge.ShouldBeProblemAsync(HttpStatusCode.NotFound, "no_codes");
    }

    [Fact]
    public async Task BlockedTicket_CountsOnlyIfItWasUsed()
    {
        var used = await _campaign.NewCertificateAsync(new { data = new { name = "Used" } });
        await _door.AskAsync(used);
        await BlockAsync(used);
        await BlockAsync(await _campaign.NewCertificateAsync(new { data = new { name = "Blocked" } }));
        await _campaign.NewCertificateAsync(new { data = new { name = "Valid" } });

        var attendance = await _campaign.GetAsync("/attendance");

        Assert.Equal("2 1 1", $"{attendance["people"]} {attendance["came"]} {attendance["noShows"]}");
        var day = Assert.Single(attendance["breakdown"]!.AsArray())!;
        Assert.Equal("2 1 1", $"{day["expected"]} {day["came"]} {day["noShows"]}");
        Assert.Equal(["Blocked blocked", "Used inside", "Valid expected"], await ListAsync("name", "status"));
        Assert.Equal(["Valid"], Describe(await _campaign.GetAsync("/certificates?status=expected"), "name"));
        Assert.Equal(["Valid"], Describe(await _campaign.GetAsync("/certificates?status=no-show"), "name"));
        Assert.Equal(["Blocked"], Describe(await _campaign.GetAsync("/certificates?status=blocked"), "name"));

        await _campaign.NewCertificateAsync(new { data = new { name = "Old" }, validity_end = "2020-03-16T17:00:00Z" });
        using var export = await GetAsync("attendance.csv?status=all&language=en");
        var csv = await export.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        var rows = csv.Trim().Split("\r\n").Select(row => row.Replace("\"", "", StringComparison.Ordinal).Split(','));
        Assert.Equal(
            [
                "Status: Ticket problem",
                "Blocked: Ticket blocked",
                "Expected: Ticket expired",
                "Inside: Ticket blocked",
                "Expected: ",
            ],
            rows.Select(cells => $"{cells[3]}: {cells[^1]}")
        );
    }

    private static string[] Describe(JsonNode list, params string[] properties) =>
        [.. list["items"]!.AsArray().Select(item => string.Join(' ', properties.Select(name => item![name])))];

    private async Task<string[]> ListAsync(params string[] properties) =>
        Describe(await _campaign.GetAsync("/certificates"), properties);

    private async Task<TestTicket> GetOnlyTicketAsync() =>
        await TestTicket.LoadAsync(_campaign, Assert.Single(await ListAsync("id")));

    private async Task<TestTicket> ImportAdaAsync(string barcode = "")
    {
        await ImportAsync($"{Header}\nT-1,Ada Veld,ada@example.org,{barcode}");
        return await GetOnlyTicketAsync();
    }

    /// <summary>Imports a file, and returns the counts followed by the codes of the errors and warnings.</summary>
    private async Task<string> ImportAsync(string file, string query = "")
    {
        using var response = await SendImportAsync(file, query);
        var report = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, report.ToJsonString());
        var counts = report["counts"]!.AsObject().Select(count => $"{count.Value} {count.Key}");
        var problems = report["refused"]!.AsArray().Concat(report["warnings"]!.AsArray());
        return string.Join(", ", counts.Concat(problems.Select(problem => $"{problem!["code"]}")));
    }

    private Task<HttpResponseMessage> SendImportAsync(string file, string query) =>
        _imports.PostAsync(_campaign, TallyCampaign.CreateJsonContent(file, "text/csv"), query);

    private async Task<(string Reader, string WalkIn)> AdmitWalkInAsync(string? email)
    {
        var reader = await _campaign.NewReaderAsync(new { enable_tallying = true, walk_ins = true });
        var certificate = Guid.NewGuid().ToString();
        var walkIn = new
        {
            certificate,
            firstName = "Ada",
            surname = "Veld",
            email,
        };
        await TallyCampaign.ReadDataAsync(
            await _campaign.AnonymousClient.PostAsJsonAsync(
                $"/pointage/walk-ins?uuid={reader}",
                new { walkIns = new[] { walkIn } },
                Cancellation
            )
        );
        Assert.Equal("admitted", await new TestDoor(_campaign, reader).AskAsync(certificate));
        return (reader, certificate);
    }

    private async Task<string> ReplaceAsync(string uuid) =>
        (string)(await PostAsync($"certificates/{uuid}/replace"))["id"]!;

    private async Task<string> TransferAsync(string uuid, string name) =>
        (string)(await PostAsync($"certificates/{uuid}/transfer", new { data = new { name } }))["id"]!;

    private async Task BlockAsync(string uuid)
    {
        var uri = GetUri($"certificates/{uuid}");
        using var response = await _campaign.StaffClient.PatchAsJsonAsync(uri, new { blocked = true }, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task<JsonNode> PostAsync(string path, object? body = null)
    {
        using var response = await SendAsync(path, body);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {response.StatusCode}");
        return await response.ReadJsonAsync();
    }

    private Task<HttpResponseMessage> SendAsync(string path, object? body = null) =>
        _campaign.StaffClient.PostAsJsonAsync(GetUri(path), body ?? new { }, Cancellation);

    private Task<HttpResponseMessage> GetAsync(string path) =>
        _campaign.StaffClient.GetAsync(GetUri(path), Cancellation);

    private Uri GetUri(string path) =>
        (path.StartsWith('/') ? path : $"/api/campaigns/{_campaign.Slug}/{path}").ToUri();
}
