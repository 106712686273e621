using Actors.Tallying.Tests.Rules;

namespace Actors.Tallying.Tests.Api;

/// <summary>Compares the export with a corrected file, and an undo's report with what it changes.</summary>
public sealed class CorrectedImportTests(SharedApiFactory api) : IAsyncLifetime
{
    private const string Header = "Ticket number;Name;Email;Barcode;Status\n";
    private const string Ada = Header + "T-1;Ada Veld;ada@example.org;barcode-of-the-first-1;Paid";
    private const string AdaCancelled = Header + "T-1;Ada Veld;ada@example.org;barcode-of-the-first-1;Cancelled";
    private const string Bo = Header + "T-1;Bo Kern;bo@example.org;barcode-of-the-first-1;Paid";

    private static readonly string[] s_exported =
    [
        CorrectedList.Number,
        CorrectedList.Name,
        CorrectedList.Email,
        CorrectedList.Type,
        CorrectedList.Diet,
    ];

    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Tickets Tickets => api.Services.GetRequiredService<Tickets>();

    public async ValueTask InitializeAsync() => _campaign = await api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(1, null)]
    [InlineData(2, CorrectedList.Number)]
    [InlineData(3, CorrectedList.Quantity)]
    public async Task Export_AfterRandomCorrections_EqualsTheFile_AndAfterAnUndoTheEarlierExport(
        int seed,
        string? lastColumn
    )
    {
        var list = new CorrectedList(seed, lastColumn);
        var answers = string.Join(',', CorrectedList.Answers.Select(answer => $"{answer.Key}:{answer.Value}"));
        var options = $"&keep={CorrectedList.KeptColumn}&answers={answers}";
        await ImportAsync($"{list}", options);
        for (var version = 0; version < 3; version++)
        {
            var earlier = await DescribeExportAsync();
            list.Correct();

            await UndoAsync(await ImportAsync($"{list}", options));
            Assert.Equal(earlier, await DescribeExportAsync());
            await ImportAsync($"{list}", options);

            var valid = (await ReadExportAsync())
                .Where(row => row["Status"] != "Blocked")
                .Select(row => string.Join('|', s_exported.Select(header => row.GetValueOrDefault(header))));
            Assert.Equal(list.ListTickets(s_exported), valid.Order(StringComparer.Ordinal));
        }

        var own = await ImportAsync(await ExportAsync());
        Assert.Equal("unchanged", Assert.Single(own["counts"]!.AsObject()).Key);
    }

    [Theory]
    [InlineData("revoke", 1)]
    [InlineData("return", 1)]
    [InlineData("return revoke", 1)]
    [InlineData("transfer", 1)]
    [InlineData("transfer revoke", 1)]
    [InlineData("replace block", 1)]
    [InlineData("delete", 0)]
    [InlineData("return delete", 0)]
    public async Task Undo_OfATransferThatStaffHaveOvertaken_ReportsAndChangesNothing(string actions, int kept)
    {
        await ImportAsync(Ada);
        var former = await FindCurrentAsync();
        var import = await ImportAsync(Bo);
        foreach (var action in actions.Split(' '))
        {
            await ActAsync(action, former);
        }

        var earlier = await DescribeExportAsync();

        var report = await UndoAsync(import);

        Assert.Equal((0, 0, 0), ((int)report["removed"]!, (int)report["restored"]!, (int)report["reissued"]!));
        Assert.Equal(kept, report["kept"]!["items"]!.AsArray().Count);
        Assert.Equal(earlier, await DescribeExportAsync());
    }

    [Theory]
    [InlineData("transfer revoke")]
    [InlineData("transfer transfer")]
    [InlineData("replace block")]
    public async Task Undo_OfAnAddedTicketThatStaffHaveReissued_KeepsIt(string actions)
    {
        var import = await ImportAsync(Ada);
        var former = await FindCurrentAsync();
        foreach (var action in actions.Split(' '))
        {
            await ActAsync(action, former);
        }

        var report = await UndoAsync(import);

        Assert.Equal((0, 0, 0), ((int)report["removed"]!, (int)report["restored"]!, (int)report["reissued"]!));
        Assert.Single(report["kept"]!["items"]!.AsArray());
    }

    [Fact]
    public async Task Undo_OfATransferThatLiftedABlock_LeavesABlockThatAnImportLifts()
    {
        await ImportAsync(Ada);
        await ImportAsync(AdaCancelled);
        var import = await ImportAsync(Bo);
        Assert.False((await FindCurrentAsync()).Blocked);

        await UndoAsync(import);
        Assert.True((await FindCurrentAsync()).Blocked);

        await ImportAsync(Ada);
        Assert.False((await FindCurrentAsync()).Blocked);
    }

    [Fact]
    public async Task Import_OwnExportThatShowsABlockedAttendeeAsValid_KeepsTheBlock()
    {
        await ImportAsync(Ada);
        var earlier = await ExportAsync();
        await ImportAsync(AdaCancelled);

        await ImportAsync(earlier);

        Assert.True((await FindCurrentAsync()).Blocked);
    }

    /// <param name="former">The ticket as it was first imported.</param>
    private async Task ActAsync(string action, CertificateInfo former)
    {
        var slug = _campaign.Slug;
        var id = (await FindCurrentAsync()).Id;
        using var selection = JsonContent.Create(new { certificateIds = new[] { id } });
        Task change = action switch
        {
            "revoke" => Tickets.RevokeAsync(slug, id),
            "replace" => Tickets.ReplaceAsync(slug, id),
            "block" => Tickets.ChangeAsync(slug, id, new(Blocked: true)),
            "transfer" => Tickets.TransferAsync(slug, id, new(Name: "Ed Wirt", Email: $"{id:N}@example.org")),
            "return" => Tickets.TransferAsync(slug, id, new(Fields: new(former.Data, former.Metadata))),
            _ => PostAsync("certificates/delete", selection),
        };
        await change;
    }

    private async Task<CertificateInfo> FindCurrentAsync()
    {
        var store = api.Services.GetRequiredService<TicketStore>();
        var all = await store.ListAsync(_campaign.Slug, since: null, Cancellation);
        return all.Where(ticket => !ticket.Deleted).MaxBy(ticket => ticket.Ordinal)!;
    }

    private Task<string> ExportAsync() =>
        _campaign.StaffClient.GetStringAsync(
            $"/api/campaigns/{_campaign.Slug}/attendance.csv?status=all".ToUri(),
            Cancellation
        );

    private async Task<List<Dictionary<string, string>>> ReadExportAsync()
    {
        var lines = (await ExportAsync())
            .Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .Select(line => Array.ConvertAll(line.Split(','), cell => cell.Trim('\uFEFF', '"')))
            .ToList();
        return [.. lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary(StringComparer.Ordinal))];
    }

    /// <summary>The order of the columns follows from that of the tickets, so it is left out.</summary>
    private async Task<List<string>> DescribeExportAsync() =>
        [
            .. (await ReadExportAsync())
                .Select(row => row.Where(cell => cell.Value.Length > 0).Select(cell => $"{cell.Key}={cell.Value}"))
                .Select(cells => string.Join('|', cells.Order(StringComparer.Ordinal)))
                .Order(StringComparer.Ordinal),
        ];

    private async Task<JsonNode> ImportAsync(string file, string options = "")
    {
        using var content = new StringContent(file, Encoding.UTF8, "text/csv");
        return await PostAsync($"import?suggestions=true{options}", content);
    }

    /// <summary>Undoes an import, and checks that the result is that of the preview.</summary>
    private async Task<JsonNode> UndoAsync(JsonNode import)
    {
        var preview = await PostAsync($"imports/{import["id"]}/undo?preview=true", content: null);
        var report = await PostAsync($"imports/{import["id"]}/undo", content: null);
        Assert.Equal(preview.ToJsonString(), report.ToJsonString());
        return report;
    }

    private async Task<JsonNode> PostAsync(string route, HttpContent? content)
    {
        var uri = $"/api/campaigns/{_campaign.Slug}/{route}".ToUri();
        using var response = await _campaign.StaffClient.PostAsync(uri, content, Cancellation);
        var body = await response.ReadJsonAsync();
        Assert.True(response.StatusCode == HttpStatusCode.OK, body.ToJsonString());
        return body;
    }
}
