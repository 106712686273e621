namespace Actors.Tallying.Tests.Api;

/// <summary>Tests undoing an import, revoking and deleting in bulk, and the differences that a preview shows.</summary>
public sealed class ImportUndoTests(SharedApiFactory api) : IAsyncLifetime
{
    private const string Header = "Ticket #;Name;Email;Barcode;Ticket type;Status;Order number";
    private const string Ada = "1;Ada Veld;ada@example.org;barcode-of-the-first-1;Day;valid;A";
    private const string Bo = "2;Bo Kern;bo@example.org;barcode-of-the-second-2;Day;valid;B";
    private const string Cy = "3;Cy Marsh;cy@example.org;barcode-of-the-third-3;Crew;valid;C";
    private const string AdaChanged = "1;Ada Veld;wrong@example.org;another-barcode-for-1;Crew;valid;Z";
    private const string BoCancelled = "2;Bo Kern;bo@example.org;barcode-of-the-second-2;Day;cancelled;B";

    private readonly GoldenImports _imports = new(api);
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _campaign = await api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Undo_AddedAttendees_RemovesThemAndLetsTheFileBeImportedAgain()
    {
        var door = await TestDoor.CreateAsync(_campaign);
        for (var round = 0; round < 2; round++)
        {
            var import = await ImportAsync([Ada, Bo]);
            Assert.Equal("""{"new":2}""", import["counts"]!.ToJsonString());
            var ada = await FindAsync("Ada");
            var preview = await UndoAsync(import, "?preview=true");
            Assert.Equal(2, await CountAsync());

            Assert.Equal(preview.ToJsonString(), (await UndoAsync(import)).ToJsonString());

            Assert.Equal((2, 0, 0), GetCounts(preview));
            Assert.Equal("revoked", await door.AskAsync(ada));
            Assert.Equal(0, await CountAsync());
            Assert.Equal(0, (int)(await _campaign.GetAsync("/ticket-types"))["total"]!);
            Assert.Equal((0, 0, 0), GetCounts(await UndoAsync(import)));
        }
    }

    [Fact]
    public async Task Undo_ChangedAndBlockedTickets_RestoresValuesBarcodesBookingsAndBaselines()
    {
        var first = await ImportAsync([Ada, Bo]);
        var before = await DescribeTicketsAsync();
        var wrong = await ImportAsync([AdaChanged, BoCancelled]);
        await ImportAsync([AdaChanged, BoCancelled]);
        await PostAsync($"imports/{first["id"]}/undo", content: null, HttpStatusCode.Conflict);

        Assert.Equal((0, 2, 0), GetCounts(await UndoAsync(wrong)));

        Assert.Equal(before, await DescribeTicketsAsync());
        Assert.Equal(
            wrong["counts"]!.ToJsonString(),
            (await ImportAsync([AdaChanged, BoCancelled]))["counts"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task Undo_TransferAndRevocation_GivesTheHoldersNewCodes()
    {
        await ImportAsync([Ada, Bo]);
        List<string> withdrawn = [await FindAsync("Ada"), await FindAsync("Kern")];
        var wrong = await ImportAsync(
            ["1;Zed Quill;zed@example.org;barcode-of-the-first-1;Day;valid;A", BoCancelled],
            "&revoke=true"
        );
        withdrawn.Add(await FindAsync("Zed"));

        Assert.Equal((0, 0, 2), GetCounts(await UndoAsync(wrong)));

        var door = await TestDoor.CreateAsync(_campaign);
        foreach (var code in withdrawn)
        {
            Assert.Equal("revoked", await door.AskAsync(code));
        }

        var ada = await FindAsync("barcode-of-the-first-1");
        Assert.Equal("admitted", await door.AskAsync(ada));
        Assert.Equal("admitted", await door.AskAsync(await FindAsync("Kern")));
        var chain = await api
            .Services.GetRequiredService<AttendeeRecordStore>()
            .ReadChainAsync(Guid.Parse(ada), Cancellation);
        Assert.Equal([withdrawn[0], ada], chain.Select(ticket => $"{ticket.Certificate}"));
        Assert.Equal("""{"unchanged":2}""", (await ImportAsync([Ada, Bo]))["counts"]!.ToJsonString());
    }

    [Fact]
    public async Task Undo_ScannedEditedAndErasedTickets_KeepsThemAndSaysWhy()
    {
        var import = await ImportAsync([Ada, Bo, Cy]);
        await (await TestDoor.CreateAsync(_campaign)).AskAsync(await FindAsync("Ada"));
        await _campaign.RevokeAsync(await FindAsync("Kern"));
        var cy = Guid.Parse(await FindAsync("Marsh"));
        await api
            .Services.GetRequiredService<CertificateEraser>()
            .EraseAsync(_campaign.Slug, cy, revoke: true, Cancellation);

        var report = await UndoAsync(import);

        var reasons = report["kept"]!["items"]!.AsArray().Select(ticket => (string)ticket!["reason"]!);
        Assert.Equal(["edited", "erased", "scanned"], reasons.Order(StringComparer.Ordinal));
        Assert.Equal("""["Day"]""", report["keptTypes"]!.ToJsonString());
        Assert.Equal(0, await WithdrawAsync("delete", new { certificateIds = new[] { cy } }));
        Assert.Equal("""{"refused":1}""", (await ImportAsync([Cy]))["counts"]!.ToJsonString());
    }

    [Fact]
    public async Task Undo_BlockThatStaffHaveSetToo_KeepsIt()
    {
        await ImportAsync([Bo]);
        var import = await ImportAsync([BoCancelled]);
        var bo = Guid.Parse(await FindAsync("Kern"));
        await api.Services.GetRequiredService<Tickets>().ChangeAsync(_campaign.Slug, bo, new(Blocked: true));

        var report = await UndoAsync(import);

        Assert.Equal("edited", (string?)Assert.Single(report["kept"]!["items"]!.AsArray())!["reason"]);
    }

    [Fact]
    public async Task Undo_FollowedByALateOfflineScan_KeepsTheScan()
    {
        var import = await ImportAsync([Ada]);
        var door = await TestDoor.CreateAsync(_campaign);
        var scan = new DoorEvent(await FindAsync("Ada"), "admitted");
        await UndoAsync(import);
        Assert.Equal(0, await CountAsync());

        await door.SendAsync(scan);

        Assert.Equal(1, await CountAsync("?status=came"));
        Assert.Equal(0, await CountAsync("?search=Veld"));
    }

    [Fact]
    public async Task Preview_OfAnotherFile_ListsChangesAndMissingAttendeesButNotThoseOfRefusedRows()
    {
        await ImportAsync([Ada, Bo, Cy]);

        var preview = await ImportAsync([AdaChanged, "2;#NAME?;;;Day;valid;B"], "&preview=true");

        var changes = preview["changes"]!
            .AsArray()
            .Select(change => $"{change!["oldValue"]}>{change["newValue"]}")
            .ToList();
        Assert.Contains("ada@example.org>wrong@example.org", changes);
        Assert.Contains("Day>Crew", changes);
        Assert.Equal("Cy Marsh", (string?)Assert.Single(preview["missing"]!["items"]!.AsArray())!["name"]);
    }

    [Fact]
    public async Task RevokeAndDelete_ByFilter_CoverAllPagesAndReplacedCodes()
    {
        await ImportAsync([
            Ada,
            Cy,
            .. Enumerable.Range(10, 55).Select(number => $"{number};Guest {number};;;Day;valid;"),
        ]);
        await PostAsync($"certificates/{await FindAsync("Ada")}/replace", content: null, HttpStatusCode.Created);
        var days = new { filter = new { type = "day" } };
        using var empty = JsonContent.Create(new { filter = new { search = " " } });
        await PostAsync("certificates/delete", empty, HttpStatusCode.BadRequest);

        Assert.Equal(56, await WithdrawAsync("revoke?preview=true", days));
        Assert.Equal(55, await WithdrawAsync("revoke", new { filter = new { search = "guest" } }));
        Assert.Equal(55, await CountAsync("?status=revoked"));
        Assert.Equal(56, await WithdrawAsync("delete", days));

        Assert.Equal(1, await CountAsync());
        Assert.Equal("""{"new":1}""", (await ImportAsync([Ada]))["counts"]!.ToJsonString());
    }

    private static (int Removed, int Restored, int Reissued) GetCounts(JsonNode report) =>
        ((int)report["removed"]!, (int)report["restored"]!, (int)report["reissued"]!);

    private async Task<string> DescribeTicketsAsync()
    {
        var tickets = await api
            .Services.GetRequiredService<TicketStore>()
            .ListAsync(_campaign.Slug, since: null, Cancellation);
        var baselines = await api
            .Services.GetRequiredService<ImportTicketStore>()
            .ListBaselinesAsync(_campaign.Slug, Cancellation);
        return ColumnTypes.ToJson(
            tickets
                .OrderBy(ticket => ticket.Id)
                .Select(ticket => new
                {
                    Ticket = ticket with
                    {
                        Version = 0,
                        FirstVersion = null,
                        Revision = 0,
                        PastTerms = null,
                        QrText = "",
                    },
                    Baseline = baselines[ticket.Id],
                })
        );
    }

    private async Task<int> CountAsync(string query = "") =>
        (int)(await _campaign.GetAsync($"/certificates{query}"))["total"]!;

    private async Task<string> FindAsync(string search) =>
        (string)Assert.Single((await _campaign.GetAsync($"/certificates?search={search}"))["items"]!.AsArray())!["id"]!;

    private async Task<JsonNode> ImportAsync(string[] rows, string options = "")
    {
        using var file = new StringContent(string.Join('\n', rows.Prepend(Header)), Encoding.UTF8, "text/csv");
        using var response = await _imports.PostAsync(_campaign, file, $"suggestions=true{options}");
        var body = await response.ReadJsonAsync();
        Assert.True(response.StatusCode == HttpStatusCode.OK, body.ToJsonString());
        return body;
    }

    private Task<JsonNode> UndoAsync(JsonNode import, string query = "") =>
        PostAsync($"imports/{import["id"]}/undo{query}", content: null);

    private async Task<int> WithdrawAsync(string action, object selection)
    {
        using var body = JsonContent.Create(selection);
        return (int)(await PostAsync($"certificates/{action}", body))["count"]!;
    }

    private async Task<JsonNode> PostAsync(
        string route,
        HttpContent? content,
        HttpStatusCode expected = HttpStatusCode.OK
    )
    {
        using var response = await _campaign.StaffClient.PostAsync(
            $"/api/campaigns/{_campaign.Slug}/{route}".ToUri(),
            content,
            Cancellation
        );
        var body = await response.ReadJsonAsync();
        Assert.True(response.StatusCode == expected, body.ToJsonString());
        return body;
    }
}
