using static Actors.SystemTests.Limits.LargeFiles;

namespace Actors.SystemTests.Limits;

/// <summary>Imports and exports 100,000 records, each time in a new process with 512 MB.</summary>
public sealed class LargestImportTests
{
    private const int MaxRows = 100_000;

    /// <summary>Gives a heap of 384 MB. Attendees need it to compare 100,000 rows with as many tickets.</summary>
    private const int MegabytesForLargestEvent = 700;

    [Fact]
    public Task MembersCsv_Imports_Again_AndThenOneRow() => ImportTwiceAndOneMoreAsync("members", isWorkbook: false);

    [Fact]
    public Task MembersWorkbook_Imports_Again_AndThenOneRow() =>
        ImportTwiceAndOneMoreAsync("members", isWorkbook: true);

    [Fact]
    public Task AttendeesCsv_WithAHeapOf384Megabytes_Imports_Again_AndThenOneRow() =>
        ImportTwiceAndOneMoreAsync("attendees", isWorkbook: false, MegabytesForLargestEvent);

    [Fact]
    public Task AttendeesWorkbook_WithAHeapOf384Megabytes_Imports_Again_AndThenOneRow() =>
        ImportTwiceAndOneMoreAsync("attendees", isWorkbook: true, MegabytesForLargestEvent);

    [Fact]
    public async Task AttendeesCsv_Imports_AndAgainInPartsOfTheSizeThatTheRefusalNames()
    {
        await using var server = new SmallServer();
        var (path, header) = await PrepareImportAsync(server, "attendees");
        var rows = ListPeople(header, first: 0, MaxRows, remarkLength: 275).ToList();
        Assert.Equal($$"""{"new":{{MaxRows}}}""", GetCounts(await server.UploadAsync(path, ToCsv(rows))));

        var refused = await server.UploadAsync(path, ToCsv(rows));
        Assert.True(refused.Status == 413, refused.Summary);
        var words = ((string)refused.Json["detail"]!).Replace(",", "", StringComparison.Ordinal).Split(' ');
        var maxRows = int.Parse(words[Array.IndexOf(words, "rows") - 1], CultureInfo.InvariantCulture);
        Assert.InRange(maxRows, 40_000, MaxRows);

        foreach (var part in rows.Skip(1).Chunk(maxRows))
        {
            var again = await server.UploadAsync(path, ToCsv(part.Prepend(header)));
            Assert.Equal($$"""{"unchanged":{{part.Length}}}""", GetCounts(again));
        }
    }

    [Fact]
    public Task PermitsCsv_Imports_Again_AndThenOneRow() => ImportTwiceAndOneMoreAsync("permits", isWorkbook: false);

    [Fact]
    public Task PermitsWorkbook_Imports_Again_AndThenOneRow() =>
        ImportTwiceAndOneMoreAsync("permits", isWorkbook: true);

    [Fact]
    public async Task Previews_OfAsManyLargeFilesAsOneCallerMaySend_AllWork()
    {
        await using var server = new SmallServer();
        var (path, header) = await PrepareImportAsync(server, "members");
        var file = CreateLargestCsv(header);
        (await server.SendAsync(HttpMethod.Get, "/readyz")).ShouldSucceed();

        // A caller's requests in progress can have 64 MiB together.
        var replies = await Task.WhenAll(
            Enumerable.Range(0, 2).Select(_ => server.UploadAsync($"{path}&preview=true", file))
        );

        Assert.All(replies, reply => Assert.Equal($$"""{"new":{{MaxRows}}}""", GetCounts(reply)));
    }

    [Fact]
    public async Task Exports_OfALargestBatch_Work()
    {
        await using var server = new SmallServer();
        var path = await server.CreateEventAsync();
        (await server.AddTicketsAsync(path, MaxRows)).ShouldSucceed();

        foreach (var export in (string[])["attendance.csv", "attendance.xlsx", "codes.pdf?format=badge65&part=50"])
        {
            Assert.NotEmpty((await server.SendAsync(HttpMethod.Get, $"{path}/{export}")).ShouldSucceed().Body);
        }
    }

    private static async Task ImportTwiceAndOneMoreAsync(string records, bool isWorkbook, int megabytes = 512)
    {
        await using var server = new SmallServer { Megabytes = megabytes };
        var (path, header) = await PrepareImportAsync(server, records);
        var file = isWorkbook
            ? ToWorkbook(ListPeople(header, first: 0, MaxRows, remarkLength: 400))
            : CreateLargestCsv(header);
        Assert.InRange(file.Length, 26 << 20, 32 << 20);

        var first = await server.UploadAsync(path, file);
        Assert.Equal($$"""{"new":{{MaxRows}}}""", GetCounts(first));

        var again = await server.UploadAsync(path, file);
        Assert.Equal($$"""{"unchanged":{{MaxRows}}}""", GetCounts(again));

        var oneMore = await server.UploadAsync(path, ToCsv(ListPeople(header, 9 * MaxRows, count: 1, remarkLength: 9)));
        Assert.Equal("""{"new":1}""", GetCounts(oneMore));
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
