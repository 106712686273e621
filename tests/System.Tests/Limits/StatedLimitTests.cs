using static Actors.SystemTests.Limits.LargeFiles;

namespace Actors.SystemTests.Limits;

/// <summary>Tries the stated limits in a process with 512 MB.</summary>
/// <remarks>To run one case, use a filter such as <c>DisplayName~import-rows</c>.</remarks>
public sealed class StatedLimitTests(SmallServer shared) : IClassFixture<SmallServer>
{
    private const int MaxRows = 100_000;

    public static TheoryData<string> LimitNames => [.. StatedLimits.All.Select(limit => limit.Name)];

    [Theory, MemberData(nameof(LimitNames))]
    public async Task Request_JustBelowALimit_Works(string name)
    {
        var limit = StatedLimits.All.Single(candidate => candidate.Name == name);

        var reply = await limit.SendAsync(shared, limit.Below);

        Assert.DoesNotContain(limit.Refusal, reply.ShouldSucceed().Body, StringComparison.Ordinal);
    }

    [Theory, MemberData(nameof(LimitNames))]
    public async Task Request_FarAboveALimit_IsRefusedWithThatLimit(string name)
    {
        var limit = StatedLimits.All.Single(candidate => candidate.Name == name);

        var reply = await limit.SendAsync(shared, limit.Above);

        Assert.InRange(reply.Status, 200, 499);
        Assert.Contains(limit.Refusal, reply.Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("members-csv")]
    [InlineData("members-xlsx")]
    [InlineData("attendees-csv")]
    [InlineData("attendees-xlsx")]
    [InlineData("permits-csv")]
    [InlineData("permits-xlsx")]
    public async Task Import_AtTheLimits_WorksAgain_AndThenWithOneRow(string name)
    {
        await using var server = new SmallServer();
        var (path, header) = await PrepareImportAsync(server, name.Split('-')[0]);
        var file = name.EndsWith("csv", StringComparison.Ordinal)
            ? CreateLargestCsv(header)
            : ToWorkbook(ListPeople(header, first: 0, MaxRows, remarkLength: 400));
        Assert.InRange(file.Length, 26 << 20, 32 << 20);

        var first = await server.UploadAsync(path, file);
        Assert.Equal($$"""{"new":{{MaxRows}}}""", GetCounts(first));

        var again = await server.UploadAsync(path, file);
        Assert.Equal($$"""{"unchanged":{{MaxRows}}}""", GetCounts(again));

        var oneMore = await server.UploadAsync(path, ToCsv(ListPeople(header, 9 * MaxRows, count: 1, remarkLength: 9)));
        Assert.Equal("""{"new":1}""", GetCounts(oneMore));
    }

    [Fact]
    public async Task Previews_OfSeveralLargeFilesAtOnce_AllWork()
    {
        await using var server = new SmallServer();
        var (path, header) = await PrepareImportAsync(server, "members");
        var file = CreateLargestCsv(header);
        (await server.SendAsync(HttpMethod.Get, "/readyz")).ShouldSucceed();

        var replies = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => server.UploadAsync($"{path}&preview=true", file))
        );

        Assert.All(replies, reply => Assert.Equal($$"""{"new":{{MaxRows}}}""", GetCounts(reply)));
    }

    [Fact]
    public async Task Exports_OfALargestBatch_Work()
    {
        await using var server = new SmallServer();
        var path = await server.CreateEventAsync();
        (await StatedLimits.AddTicketsAsync(server, path, MaxRows)).ShouldSucceed();

        foreach (var export in (string[])["attendance.csv", "attendance.xlsx", "codes.pdf?format=badge65&part=50"])
        {
            Assert.NotEmpty((await server.SendAsync(HttpMethod.Get, $"{path}/{export}")).ShouldSucceed().Body);
        }
    }

    private static string GetCounts(LimitReply reply) => reply.ShouldSucceed().Json["counts"]!.ToJsonString();

    /// <summary>Returns 100,000 rows, whose remarks fill the file to 31 MB.</summary>
    private static byte[] CreateLargestCsv(string[] header)
    {
        var rest = (31 << 20) - ToCsv(ListPeople(header, first: 0, MaxRows, remarkLength: 0)).Length;
        return ToCsv(ListPeople(header, first: 0, MaxRows, rest / MaxRows));
    }

    private static async Task<(string Path, string[] Header)> PrepareImportAsync(SmallServer server, string records) =>
        records switch
        {
            "members" => (
                "/api/print/members/import?suggestions=true",
                ["Last name", "First name", "Member number", "Student number", "Group", "Last day", "Remark"]
            ),
            "permits" => (
                "/api/permits/import?suggestions=true",
                ["Last name", "First name", "Permit number", "First day", "Last day", "Remark"]
            ),
            _ => (
                $"{await server.CreateEventAsync()}/import?suggestions=true",
                ["Last name", "First name", "Email", "Remark"]
            ),
        };
}
