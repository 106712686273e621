using static Actors.SystemTests.Limits.LargeFiles;

namespace Actors.SystemTests.Limits;

/// <summary>Tries each stated limit of size or count just below and far above, in a process with 512 MB.</summary>
/// <remarks>Each limit is a fact, because a filter cannot select one row of a theory.</remarks>
public sealed class StatedLimitTests(SmallServer shared) : IClassFixture<SmallServer>
{
    private const int Megabyte = 1 << 20;
    private const string MemberPreview = "/api/print/members/import?preview=true";

    private static readonly string[] s_header = ["Last name", "Member number", "Remark"];

    [Fact]
    public Task ImportBytes_WorksBelow_AndIsNamedAbove() =>
        TryAsync(31, 100, "32 MB", (server, megabytes) =>
            server.UploadAsync(MemberPreview, ToCsv(ListPeople(s_header, 0, megabytes * 100, remarkLength: 10_400)))
        );

    [Fact]
    public Task ImportRows_WorksBelow_AndIsNamedAbove() =>
        TryAsync(100_000, 1_000_000, "100000 rows", (server, rows) =>
            server.UploadAsync(MemberPreview, ToCsv(ListPeople(s_header, 0, rows, remarkLength: 0)))
        );

    [Fact]
    public Task ImportColumns_WorksBelow_AndIsNamedAbove() =>
        TryAsync(1_024, 5_000, "1024 columns", (server, columns) =>
            server.UploadAsync(MemberPreview, ToCsv(ListCells(rows: 2_000, columns, length: 1)))
        );

    [Fact]
    public Task ImportCells_WorksBelow_AndIsNamedAbove() =>
        TryAloneAsync(59, 140, "6 million cells", (server, columns) =>
            server.UploadAsync(MemberPreview, ToCsv(ListCells(rows: 100_000, columns, columns < 60 ? 4 : 1)))
        );

    [Fact]
    public Task WorkbookColumns_WorksBelow_AndIsNamedAbove() =>
        TryAsync(1_024, 5_000, "1024 columns", (server, columns) =>
            server.UploadAsync(MemberPreview, ToWorkbook(ListCells(rows: 20, columns, length: 3)))
        );

    [Fact]
    public Task WorkbookSheets_WorksBelow_AndIsNamedAbove() =>
        TryAsync(30, 300, "30 sheets", (server, sheets) =>
            server.UploadAsync(MemberPreview, ToWorkbook(ListCells(rows: 2, columns: 3, length: 3), sheets))
        );

    [Fact]
    public Task TicketBatch_WorksBelow_AndIsNamedAbove() =>
        TryAsync(100_000, 300_000, "100000 rows", async (server, count) =>
            await server.AddTicketsAsync(await server.CreateEventAsync(), count)
        );

    [Fact]
    public Task PrintedRoll_WorksBelow_AndIsNamedAbove() =>
        TryAsync(5_000, 10_000, "5000 names", async (server, count) =>
        {
            var path = await server.CreateEventAsync();
            (await server.AddTicketsAsync(path, count)).ShouldSucceed();
            return await server.SendAsync(HttpMethod.Get, $"{path}/zones/main/roll.pdf");
        });

    [Fact]
    public Task SyncScans_WorksBelow_AndIsNamedAbove() => TryAsync(10_000, 40_000, "10000 items", SyncAsync);

    [Fact]
    public Task Sessions_WorksBelow_AndIsNamedAbove() =>
        TryAsync(99, 999, "10000", async (server, days) => await server.PostAsync(
                $"{await server.CreateEventAsync()}/sessions",
                new
                {
                    start = "2036-01-02T08:00",
                    end = "2036-01-02T16:20",
                    slotMinutes = 5,
                    repeat = $"FREQ=DAILY;COUNT={days}",
                }
            ));

    [Fact]
    public Task MemberList_WorksBelow_AndIsNamedAbove() =>
        TryAsync(200_000, 400_000, "200000 items", (server, count) =>
            server.PostAsync(
                "/print/is_union_member",
                new
                {
                    users = Enumerable.Range(1, count).Select(n => new { username = $"M{n}", union_number = $"U{n}" }),
                }
            )
        );

    [Fact]
    public Task PrintUpload_WorksBelow_AndIsNamedAbove() =>
        TryAsync(24, 100, "26214400 bytes", (server, megabytes) =>
            PrintAsync(server, "a.pdf", PdfBuilder.LargerThan(megabytes * Megabyte))
        );

    [Fact]
    public Task PrintPicture_WorksBelow_AndIsNamedAbove() =>
        TryAloneAsync(8_300, 16_000, "70 megapixels", (server, side) => PrintAsync(server, "a.png", CreatePng(side)));

    [Fact]
    public Task LogoPixels_WorksBelow_AndIsNamedAbove() =>
        TryAsync(4_096, 16_000, "4096 pixels", (server, side) => SaveLogoAsync(server, CreatePng(side)));

    [Fact]
    public Task LogoBytes_WorksBelow_AndIsNamedAbove() =>
        TryAsync(2, 50, "2097152 bytes", (server, megabytes) =>
            SaveLogoAsync(server, [.. CreatePng(side: 100), .. new byte[(megabytes * Megabyte) - 10_000]])
        );

    [Fact]
    public Task GroupUsers_WorksBelow_AndIsNamedAbove() =>
        TryAsync(100_000, 150_000, "100000", (server, count) =>
            server.PutAsync("/api/groups/all/members", new { users = ListUsers(count) })
        );

    [Fact]
    public Task MessageUsers_WorksBelow_AndIsNamedAbove() =>
        TryAsync(100_000, 150_000, "100000", (server, count) => server.PostAsync(
                "/api/notifications",
                new
                {
                    users = ListUsers(count),
                    summary = "Hello",
                    origin = "test",
                }
            ));

    [Fact]
    public Task MessageBytes_WorksBelow_AndIsNamedAbove() =>
        TryAsync(1_000, 500_000, "20971520 bytes", (server, count) => server.PostAsync(
                "/api/notifications",
                new
                {
                    users = ListUsers(count),
                    summary = "Hello",
                    origin = "test",
                }
            ));

    [Fact]
    public Task DossierBytes_WorksBelow_AndIsNamedAbove() => TryAloneAsync(63, 200, "67108864 bytes", SaveDossierAsync);

    private Task TryAsync(int below, int above, string refusal, Func<SmallServer, int, Task<LimitReply>> send) =>
        TryOnAsync(shared, below, above, refusal, send);

    /// <summary>Uses a new process, for a limit that takes most of the memory and so fails beside other large work.</summary>
    private static async Task TryAloneAsync(
        int below,
        int above,
        string refusal,
        Func<SmallServer, int, Task<LimitReply>> send
    )
    {
        await using var server = new SmallServer();
        await TryOnAsync(server, below, above, refusal, send);
    }

    /// <param name="refusal">The words with which the refusal names the limit, without commas.</param>
    private static async Task TryOnAsync(
        SmallServer server,
        int below,
        int above,
        string refusal,
        Func<SmallServer, int, Task<LimitReply>> send
    )
    {
        var accepted = await send(server, below);
        Assert.DoesNotContain("\"too_many\"", accepted.ShouldSucceed().Body, StringComparison.Ordinal);

        var refused = await send(server, above);
        var text = refused.Body.Replace(",", "", StringComparison.Ordinal);
        Assert.True(refused.Status < 500 && text.Contains(refusal, StringComparison.Ordinal), refused.Summary);
    }

    private static IEnumerable<string[]> ListCells(int rows, int columns, int length) =>
        ListPeople(
            [.. s_header, .. Enumerable.Range(0, columns - s_header.Length).Select(column => $"Field {column}")],
            first: 0,
            rows,
            length
        );

    /// <summary>Returns IDs of the greatest length.</summary>
    private static IEnumerable<string> ListUsers(int count) =>
        Enumerable.Range(0, count).Select(user => $"{user}".PadLeft(128, 'u'));

    private static async Task<LimitReply> SyncAsync(SmallServer server, int count)
    {
        var path = await server.CreateEventAsync();
        var reader = (await server.PostAsync($"{path}/readers", new { name = "Door" })).ShouldSucceed();
        var tickets = Enumerable.Range(0, count).Select(_ => Guid.NewGuid()).ToList();
        var batch = tickets.Take(10_000).Select(id => new { id, data = new { name = "Ada" } });
        (await server.PostAsync($"{path}/certificates/batch", batch)).ShouldSucceed();
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var events = tickets.Select(id => new
        {
            certificate = id,
            @event = Guid.NewGuid(),
            timestamp = now,
        });
        var uuid = ((string)reader.Json["url"]!).Split('/')[^1];
        return await server.PostAsync(
            $"/pointage/?uuid={uuid}",
            new
            {
                now,
                since = "",
                events,
            }
        );
    }

    private static async Task<LimitReply> PrintAsync(SmallServer server, string filename, byte[] file)
    {
        var number = Guid.NewGuid().ToString("N");
        (await server.PostAsync("/api/print/members", new { surname = "Ada", unionNumber = number })).ShouldSucceed();
        var registered = await server.PostAsync(
            "/print/file",
            new
            {
                surname = "Ada",
                number,
                filename,
            }
        );
        var path = $"/api/print/files/{registered.ShouldSucceed().Json["pin"]}/document";
        return await server.SendAsync(HttpMethod.Put, path, new ByteArrayContent(file));
    }

    private static Task<LimitReply> SaveLogoAsync(SmallServer server, byte[] file) =>
        server.SendAsync(
            HttpMethod.Put,
            "/api/organisation/logo",
            new ByteArrayContent(file) { Headers = { ContentType = new("image/png") } }
        );

    private static Task<LimitReply> SaveDossierAsync(SmallServer server, int megabytes)
    {
        var comment = new { email = "ada@example.org", body = new string('a', 10_400) };
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        return server.PutAsync(
            "/api/dossiers/1-2",
            new
            {
                ds_key = "1-2",
                metadata = new
                {
                    state = "initiated",
                    procedure_id = 1,
                    created_at = now,
                    updated_at = now,
                },
                ds_data = new { id = 2, commentaires = Enumerable.Repeat(comment, megabytes * 100) },
            }
        );
    }
}
