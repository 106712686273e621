namespace Actors.Permits.Tests.Api;

/// <summary>Tests the dossier source's routes. It has its own host, because the source affects every dossier.</summary>
public sealed class DossierSourceTests(PermitApi api) : IClassFixture<PermitApi>
{
    private const string SourcePath = "/api/permits/source";
    private const string EarlierPath = SourcePath + "/earlier-dossiers";

    [Fact]
    public async Task Test_ListsTheFieldsAndCountsTheValues_WithoutSaving()
    {
        await using var source = await DemarcheDouble.StartAsync();
        source.Put(new DemarcheDossier());
        var before = await api.GetJsonAsync(SourcePath);

        using var response = await api.SendAsync(HttpMethod.Post, $"{SourcePath}/test", await DescribeAsync(source));

        var test = await response.ReadJsonAsync();
        Assert.Contains("Emplacement", test["fields"]!.AsArray().Select(field => (string?)field!["label"]));
        Assert.Equal((1, 0), ((int)test["values"]!["birthDate"]!, (int)test["values"]!["nationality"]!));
        Assert.Equal(before.ToJsonString(), (await api.GetJsonAsync(SourcePath)).ToJsonString());
    }

    [Fact]
    public async Task Purge_AfterTheSourceChanged_DeletesOnlyWithTheCurrentOrigin()
    {
        await using var first = await DemarcheDouble.StartAsync();
        await using var second = await DemarcheDouble.StartAsync();
        first.Put(new DemarcheDossier());
        var firstOrigin = await ConnectAsync(first);
        var secondOrigin = await ConnectAsync(second);
        Assert.Equal(1, (int)(await api.GetJsonAsync(EarlierPath))["count"]!);

        using var stale = await PurgeAsync(firstOrigin);
        using var purged = await PurgeAsync(secondOrigin);

        await stale.ShouldBeProblemAsync(HttpStatusCode.Conflict, "source_changed");
        Assert.Equal(1, (int)(await purged.ReadJsonAsync())["deleted"]!);
        Assert.Equal(0, (int)(await api.GetJsonAsync(EarlierPath))["count"]!);
    }

    [Theory]
    [InlineData("""{"mapping":{}}""", "mapping.birthDate")]
    [InlineData("""{"mapping":{"publicFields":[null]}}""", "mapping.publicFields")]
    [InlineData("""{"mapping":{},"token":"abc"}""", "procedureNumber")]
    [InlineData("""{"mapping":{},"procedureNumber":1}""", "address")]
    [InlineData("""{"mapping":{},"procedureNumber":1,"address":"https://elsewhere.example"}""", "token")]
    public async Task Put_InvalidSettings_NamesTheField(string body, string field)
    {
        using var response = await api.SendAsync(HttpMethod.Put, SourcePath, body);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]?[field]);
    }

    [Theory]
    [InlineData("""{"data":{},"\ud800":1}""", "")]
    [InlineData("This is not compressed.", "gzip")]
    [InlineData("This is not compressed.", "br")]
    [InlineData("This is not compressed.", "zstd")]
    public async Task Test_UnreadableResponse_IsExplained(string body, string encoding)
    {
        await using var source = await DemarcheDouble.StartAsync();
        source.InterceptRequest = async (_, http) =>
        {
            http.Response.Headers.ContentEncoding = encoding;
            await http.Response.Body.WriteAsync(Encoding.UTF8.GetBytes(body), http.RequestAborted);
            return true;
        };

        using var response = await api.SendAsync(HttpMethod.Post, $"{SourcePath}/test", await DescribeAsync(source));

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
    }

    /// <summary>Connects a source, waits until it has been read, and returns its origin.</summary>
    private async Task<string> ConnectAsync(DemarcheDouble source)
    {
        using var response = await api.SendAsync(HttpMethod.Put, SourcePath, await DescribeAsync(source));
        var saved = await response.EnsureSuccessStatusCode().ReadJsonAsync();
        Assert.DoesNotContain(DemarcheDouble.Token, saved.ToJsonString(), StringComparison.Ordinal);
        await api.StaffClient.GetUntilAsync("/api/schedules", page =>
            page["items"]!.AsArray().All(schedule => !(bool)schedule!["running"]!)
        );
        return (string)(await api.GetJsonAsync(EarlierPath))["completeOrigin"]!;
    }

    private async Task<string> DescribeAsync(DemarcheDouble source)
    {
        var current = await api.GetJsonAsync(SourcePath);
        var request = new
        {
            address = source.Address,
            procedureNumber = DemarcheDouble.ProcedureNumber,
            token = DemarcheDouble.Token,
            mapping = current["mapping"],
        };
        return JsonSerializer.Serialize(request);
    }

    private Task<HttpResponseMessage> PurgeAsync(string origin) =>
        api.SendAsync(HttpMethod.Post, $"{EarlierPath}/purge", $$"""{"completeOrigin":"{{origin}}"}""");
}
