namespace Actors.Tallying.Tests.Api;

/// <summary>Tests saving certificates in batches.</summary>
public sealed class CertificateBatchTests(SharedApiFactory api)
{
    private const string CertificateUuid = "6f9619ff-8b86-d011-b42d-00c04fc964ff";

    [Fact]
    public async Task JsonArray_SavesValidRowsAndReportsInvalidOnes()
    {
        using var campaign = await api.NewCampaignAsync();
        var own = Guid.NewGuid().ToString();

        var report = await PostBatchAndReadReportAsync(
            campaign,
            "application/json; charset=utf-8",
            $$$"""
            [{"id":"{{{own}}}","data":{"name":"Ada"},"validityEnd":"2200-01-01"},
             {"data":{"name":"7"}}, {"id":"x"}, 5, {"data":[]}, {"validityStart":"soon"}]
            """
        );

        Assert.Equal((2, 4, true), ((int)report["saved"]!, (int)report["refusedCount"]!, (bool)report["complete"]!));
        Assert.Equal([1, 2], report["certificates"]!.AsArray().Select(line => (int)line!["line"]!));
        Assert.Equal(own, (string?)report["certificates"]![0]!["id"]);
        Assert.Equal([3, 4, 5, 6], report["refused"]!.AsArray().Select(line => (int)line!["line"]!));
        Assert.All(report["refused"]!.AsArray(), line => Assert.False(string.IsNullOrEmpty((string?)line!["reason"])));
        using var saved = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{own}".ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal("Ada", (string?)(await saved.ReadJsonAsync())["data"]!["name"]);
    }

    [Theory]
    [InlineData("application/json", """[{"id":"@","name":"Bob"}]""", "'name'")]
    [InlineData("application/json", """[{"id":"@","data":{"name":"Bob"},"source":"shop"}]""", "'source'")]
    [InlineData("application/json", """[{"uuid":"@","data":{"name":"Bob"}}]""", "'uuid'")]
    [InlineData("application/x-ndjson", """{"id":"@","type":"vip","Data":{"name":"Bob"}}""", "'Data'")]
    public async Task JsonRow_WithAnUnknownProperty_IsRefusedAndKeepsTheAttendee(
        string type,
        string template,
        string named
    )
    {
        using var campaign = await api.NewCampaignAsync();
        var id = await campaign.NewCertificateAsync(new { data = new { name = "Ada" } });
        var body = template.Replace("@", id, StringComparison.Ordinal);

        var report = await PostBatchAndReadReportAsync(campaign, type, body);

        var refused = Assert.Single(report["refused"]!.AsArray())!;
        Assert.Contains(named, (string?)refused["reason"], StringComparison.Ordinal);
        Assert.Equal("Ada", await GetAttendeeNameAsync(campaign, Guid.Parse(id)));
    }

    [Theory]
    [InlineData("""[{"data":{"name":"Ada"}}]""")]
    [InlineData("""[{"validityEnd":"2200-01-01"}]""")]
    public async Task JsonRow_WithOnlyKnownProperties_IsSaved(string body)
    {
        using var campaign = await api.NewCampaignAsync();

        var report = await PostBatchAndReadReportAsync(campaign, "application/json", body);

        Assert.Equal(1, (int)report["saved"]!);
    }

    [Fact]
    public async Task JsonLines_WithOneMalformedLine_SavesTheOtherLines()
    {
        using var campaign = await api.NewCampaignAsync();

        var report = await PostBatchAndReadReportAsync(
            campaign,
            "application/x-ndjson",
            "{\"data\":{\"a\":\"1\"}}\n{\"data\":{\"a\":\"2\"}}\n{oops\n{\"data\":{}}\n \r\n" + new string('x', 200_000)
        );

        Assert.Equal([1, 2, 4], report["certificates"]!.AsArray().Select(line => (int)line!["line"]!));
        Assert.Equal([3, 6], report["refused"]!.AsArray().Select(line => (int)line!["line"]!));
    }

    [Theory]
    [InlineData("text/csv", "data.a\n1\n@\n3\n", 20_000, 3, 4)]
    [InlineData("text/csv", "data.a\r\n1\r\n@\r\n3", 2_000_000, 3, 4)]
    [InlineData("text/csv", "data.a\n1\n\"@\"\",\n\"\n3\n", 2_000_000, 3, 5)]
    [InlineData("application/json", """[{},{"data":{"a":"@"}},{}]""", 20_000, 2, 3)]
    [InlineData("application/json", """[{},{"data":{"a":"@\"}],"}},{}]""", 2_000_000, 2, 3)]
    [InlineData("application/x-ndjson", "{}\n{\"note\":\"@\"}\n{}", 2_000_000, 2, 3)]
    public async Task Batch_WithAnOversizedField_RefusesOnlyItsRow(
        string type,
        string template,
        int length,
        int refusedLine,
        int lastLine
    )
    {
        using var campaign = await api.NewCampaignAsync();
        var body = template.Replace("@", new string('x', length), StringComparison.Ordinal);

        var report = await PostBatchAndReadReportAsync(campaign, type, body);

        Assert.Equal((2, true), ((int)report["saved"]!, (bool)report["complete"]!));
        Assert.Equal(refusedLine, (int)Assert.Single(report["refused"]!.AsArray())!["line"]!);
        Assert.Equal(lastLine, (int)report["certificates"]![1]!["line"]!);
    }

    [Theory]
    [InlineData("data.name\nLovelace; Ada\nHopper; Grace\n")]
    [InlineData("\r\ndata.name;note\r\nLovelace, Ada, Lady;\r\nHopper, Grace, Dr;\r\n")]
    [InlineData("data.name\tnote\nA|B|C\t\nD|E|F\t")]
    public async Task Csv_WithOtherSeparatorsInItsValues_UsesThatOfTheHeader(string csv)
    {
        using var campaign = await api.NewCampaignAsync();

        var report = await PostBatchAndReadReportAsync(campaign, "text/csv", csv);

        Assert.Equal(2, report["certificates"]!.AsArray().Count);
        Assert.Empty(report["refused"]!.AsArray());
    }

    [Fact]
    public async Task Csv_WithQuotesAndEmptyFields_IsRead()
    {
        using var campaign = await api.NewCampaignAsync();
        var csv =
            "\uFEFFid,data.name,data.note,metadata.seat,validityEnd\r\n"
            + $"{CertificateUuid},\"Lovelace, Ada\",\"two\r\nlines \"\"quoted\"\"\",12,2200-01-01\r\n"
            + ",Grace,,,\r\n"
            + "\r\n"
            + "x,Bad,,,\r\n"
            + "too,few\r\n";

        var report = await PostBatchAndReadReportAsync(campaign, "text/csv", csv);

        Assert.Equal([2, 4], report["certificates"]!.AsArray().Select(line => (int)line!["line"]!));
        Assert.Equal([6, 7], report["refused"]!.AsArray().Select(line => (int)line!["line"]!));
        using var saved = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{CertificateUuid}".ToUri(),
            TestContext.Current.CancellationToken
        );
        var certificate = await saved.ReadJsonAsync();
        Assert.Equal(
            ("Lovelace, Ada", "two\r\nlines \"quoted\"", "12"),
            (
                (string)certificate["data"]!["name"]!,
                (string)certificate["data"]!["note"]!,
                (string)certificate["metadata"]!["seat"]!
            )
        );
    }

    [Fact]
    public async Task Csv_WithTypeNoteAndBlock_SavesThem()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = Guid.NewGuid();
        var csv = $"id,type,note,blocked,validityEnd\n{id},vip,Check ID,TRUE,2030-01-01\n,vip,,maybe,";

        var report = await PostBatchAndReadReportAsync(campaign, "text/csv", csv);

        Assert.Equal([3], report["refused"]!.AsArray().Select(line => (int)line!["line"]!));
        var saved = await campaign.GetAsync($"/certificates/{id}");
        Assert.Equal("vip", (string?)saved["type"]);
        Assert.Equal("Check ID", (string?)saved["note"]);
        Assert.True((bool)saved["blocked"]!);
        Assert.Equal(new DateTimeOffset(2030, 1, 1, 23, 0, 0, TimeSpan.Zero), (DateTimeOffset)saved["validityEnd"]!);
    }

    [Fact]
    public async Task Csv_WithUuids_IsIdempotent()
    {
        using var campaign = await api.NewCampaignAsync();
        var csv =
            "id;data.name\n" + string.Join('\n', Enumerable.Range(0, 500).Select(i => $"{Guid.NewGuid()};Guest {i}"));

        var first = await PostBatchAndReadReportAsync(campaign, "text/csv", csv);
        var again = await PostBatchAndReadReportAsync(campaign, "text/csv", csv);

        Assert.Equal(500, (int)first["saved"]!);
        Assert.Equal(first["certificates"]!.ToJsonString(), again["certificates"]!.ToJsonString());
    }

    [Fact]
    public async Task Csv_WithARepeatedUuid_KeepsTheLastRowAndReportsTheOthers()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = Guid.NewGuid();

        var report = await PostBatchAndReadReportAsync(
            campaign,
            "text/csv",
            "id,data.name\n" + string.Join('\n', Enumerable.Range(2, 99).Select(line => $"{id},Line {line}"))
        );

        Assert.Equal((1, "Line 100"), ((int)report["saved"]!, await GetAttendeeNameAsync(campaign, id)));
        Assert.Equal(
            Enumerable.Range(2, 98).Select(line => (line, 100)),
            report["replaced"]!.AsArray().Select(line => ((int)line!["line"]!, (int)line["byLine"]!))
        );
    }

    [Theory]
    [InlineData("text/csv", "windows-1252", "Zoé d’Œuf à 5 €")]
    [InlineData("text/csv; charset=ISO-8859-1", "windows-1252", "d’Été")]
    [InlineData("text/csv; charset=ISO-8859-1", "utf-8", "Zoé")]
    [InlineData("text/csv; charset=\"cp1251\"", "windows-1251", "Королёв")]
    [InlineData("text/csv; charset=shift_jis", "shift_jis", "山田")]
    [InlineData("text/csv", "utf-16", "Королёв")]
    [InlineData("application/x-ndjson", "utf-8", "Zoé")]
    [InlineData("application/x-ndjson; charset=utf-16BE", "utf-16BE", "Zoé")]
    [InlineData("application/x-ndjson; charset=windows-1252", "windows-1252", "Conceição")]
    [InlineData("application/json", "utf-8", "Größe")]
    [InlineData("application/json; charset=iso-8859-1", "windows-1252", "Größe")]
    public async Task Text_InAnotherCharset_IsDecodedCorrectly(string type, string charset, string name)
    {
        using var campaign = await api.NewCampaignAsync();
        var id = Guid.NewGuid();
        var row = $$$"""{"id":"{{{id}}}","data":{"name":"{{{name}}}"}}""";

        await PostBatchAndReadReportAsync(
            campaign,
            type,
            type.Split(';')[0] switch
            {
                "application/json" => $"[{row}]",
                "application/x-ndjson" => row,
                _ => $"ID \tData.name\r\n{id}\t{name}",
            },
            charset
        );

        Assert.Equal(name, await GetAttendeeNameAsync(campaign, id));
    }

    [Fact]
    public async Task Csv_InAnUndeclaredCharset_NamesTheGuess()
    {
        using var campaign = await api.NewCampaignAsync();

        var report = await PostBatchAndReadReportAsync(campaign, "text/csv", "data.name\nИванов", "windows-1251");

        Assert.Equal((1, "windows-1251"), ((int)report["saved"]!, (string?)report["guessedCharset"]));
    }

    [Fact]
    public async Task Json_WithALineThatIsNotUtf8_RejectsOnlyThatLine()
    {
        using var campaign = await api.NewCampaignAsync();
        string[] names = ["Ada", "René", "Grace"];
        var lines = string.Join('\n', names.Select(name => $$$"""{"data":{"name":"{{{name}}}"}}"""));

        var report = await PostBatchAndReadReportAsync(campaign, "application/x-ndjson", lines, "windows-1252");

        Assert.Equal((2, 2), ((int)report["saved"]!, (int)report["refused"]![0]!["line"]!));
        Assert.Contains("not in UTF-8", (string?)report["refused"]![0]!["reason"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("application/json", "{", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("application/json", "", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("text/csv", "", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("text/csv", "name,id\n", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("text/csv", "id,id\n", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("text/csv", "id\n\"open", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("text/plain", "id\n", HttpStatusCode.UnsupportedMediaType, "unsupported_type")]
    public async Task Body_MalformedOrUnsupported_ReturnsAProblem(
        string type,
        string body,
        HttpStatusCode status,
        string code
    )
    {
        using var campaign = await api.NewCampaignAsync();
        using var response = await PostBatchAsync(campaign, type, body);
        await response.ShouldBeProblemAsync(status, code);
    }

    [Fact]
    public async Task UnknownCampaign_ReturnsNotFound()
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync(
            "/api/campaigns/none/certificates/batch".ToUri(),
            TallyCampaign.CreateJsonContent("[]"),
            TestContext.Current.CancellationToken
        );
        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "campaign_unknown");
    }

    private static async Task<JsonNode> PostBatchAndReadReportAsync(TallyCampaign campaign, string type, string body)
    {
        using var response = await PostBatchAsync(campaign, type, body);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private static Task<HttpResponseMessage> PostBatchAsync(TallyCampaign campaign, string type, string body) =>
        campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/batch".ToUri(),
            TallyCampaign.CreateJsonContent(body, type),
            TestContext.Current.CancellationToken
        );

    private static async Task<JsonNode> PostBatchAndReadReportAsync(
        TallyCampaign campaign,
        string type,
        string body,
        string charset
    )
    {
        using var content = HttpTestExtensions.CreateEncodedContent(body, type, charset);
        using var response = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/batch".ToUri(),
            content,
            TestContext.Current.CancellationToken
        );
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private static async Task<string?> GetAttendeeNameAsync(TallyCampaign campaign, Guid id)
    {
        using var saved = await campaign.StaffClient.GetAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/{id}".ToUri(),
            TestContext.Current.CancellationToken
        );
        return (string?)(await saved.ReadJsonAsync())["data"]?["name"];
    }
}
