using static Actors.SystemTests.Limits.LargeFiles;

namespace Actors.SystemTests.Limits;

/// <summary>The limits of size and count that the documentation states, each with a request of any size.</summary>
internal static class StatedLimits
{
    private const int Megabyte = 1 << 20;
    private const string MemberPreview = "/api/print/members/import?preview=true";

    private static readonly string[] s_header = ["Last name", "Member number", "Remark"];

    public static IReadOnlyList<StatedLimit> All { get; } =
    [
        new("import-bytes", 31, 100, "32 MB", (server, megabytes) =>
            server.UploadAsync(MemberPreview, ToCsv(ListPeople(s_header, 0, megabytes * 100, remarkLength: 10_400)))
        ),
        new("import-rows", 100_000, 1_000_000, "100,000 rows", (server, rows) =>
            server.UploadAsync(MemberPreview, ToCsv(ListPeople(s_header, 0, rows, remarkLength: 0)))
        ),
        new("import-columns", 1_024, 5_000, "1,024 columns", (server, columns) =>
            server.UploadAsync(MemberPreview, ToCsv(ListCells(rows: 2_000, columns, length: 1)))
        ),
        new("import-cells", 59, 140, "6 million cells", (server, columns) =>
            server.UploadAsync(MemberPreview, ToCsv(ListCells(rows: 100_000, columns, columns < 60 ? 4 : 1)))
        ),
        new("workbook-columns", 1_024, 5_000, "1,024 columns", (server, columns) =>
            server.UploadAsync(MemberPreview, ToWorkbook(ListCells(rows: 20, columns, length: 3)))
        ),
        new("workbook-sheets", 30, 300, "30 sheets", (server, sheets) =>
            server.UploadAsync(MemberPreview, ToWorkbook(ListCells(rows: 2, columns: 3, length: 3), sheets))
        ),
        new("ticket-batch", 100_000, 300_000, "100,000 rows", async (server, count) =>
            await AddTicketsAsync(server, await server.CreateEventAsync(), count)
        ),
        new("printed-roll", 5_000, 10_000, "5,000 names", async (server, count) =>
        {
            var path = await server.CreateEventAsync();
            (await AddTicketsAsync(server, path, count)).ShouldSucceed();
            return await server.SendAsync(HttpMethod.Get, $"{path}/zones/main/roll.pdf");
        }),
        new("sync-scans", 10_000, 40_000, "10000 items", SyncAsync),
        new("sessions", 99, 999, "10,000", async (server, days) =>
            await server.PostAsync(
                $"{await server.CreateEventAsync()}/sessions",
                new
                {
                    start = "2036-01-02T08:00",
                    end = "2036-01-02T16:20",
                    slotMinutes = 5,
                    repeat = $"FREQ=DAILY;COUNT={days}",
                }
            )
        ),
        new("member-list", 200_000, 400_000, "200000 items", (server, count) =>
            server.PostAsync(
                "/print/is_union_member",
                new { users = Enumerable.Range(1, count).Select(n => new { username = $"M{n}", union_number = $"U{n}" }) }
            )
        ),
        new("print-upload", 24, 100, "26,214,400 bytes", (server, megabytes) =>
            PrintAsync(server, "a.pdf", PdfBuilder.LargerThan(megabytes * Megabyte))
        ),
        new("print-picture", 8_300, 16_000, "too many pixels", (server, side) =>
            PrintAsync(server, "a.png", CreatePng(side))
        ),
        new("logo-pixels", 4_096, 16_000, "4,096 pixels", (server, side) => SaveLogoAsync(server, CreatePng(side))),
        new("logo-bytes", 2, 50, "2 MB", (server, megabytes) =>
            SaveLogoAsync(server, [.. CreatePng(side: 100), .. new byte[(megabytes * Megabyte) - 10_000]])
        ),
        new("group-users", 100_000, 150_000, "100000", (server, count) =>
            server.PutAsync("/api/groups/all/members", new { users = ListUsers(count) })
        ),
        new("message-users", 100_000, 150_000, "100000", (server, count) =>
            server.PostAsync("/api/notifications", new { users = ListUsers(count), summary = "Hello", origin = "test" })
        ),
        new("message-bytes", 1_000, 500_000, "20,971,520 bytes", (server, count) =>
            server.PostAsync("/api/notifications", new { users = ListUsers(count), summary = "Hello", origin = "test" })
        ),
        new("dossier-bytes", 63, 200, "67,108,864 bytes", SaveDossierAsync),
    ];

    public static Task<LimitReply> AddTicketsAsync(SmallServer server, string eventPath, int count) =>
        server.UploadAsync(
            $"{eventPath}/certificates/batch",
            ToCsv(ListPeople(["data.name", "metadata.company"], 0, count, remarkLength: 12)),
            "text/csv"
        );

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
        var events = tickets.Select(id => new { certificate = id, @event = Guid.NewGuid(), timestamp = now });
        var uuid = ((string)reader.Json["url"]!).Split('/')[^1];
        return await server.PostAsync($"/pointage/?uuid={uuid}", new { now, since = "", events });
    }

    private static async Task<LimitReply> PrintAsync(SmallServer server, string filename, byte[] file)
    {
        var number = Guid.NewGuid().ToString("N");
        (await server.PostAsync("/api/print/members", new { surname = "Ada", unionNumber = number })).ShouldSucceed();
        var registered = await server.PostAsync("/print/file", new { surname = "Ada", number, filename });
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
                metadata = new { state = "initiated", procedure_id = 1, created_at = now, updated_at = now },
                ds_data = new { id = 2, commentaires = Enumerable.Repeat(comment, megabytes * 100) },
            }
        );
    }
}

/// <summary>A limit, with a size just below it and one far above.</summary>
/// <param name="Refusal">The words with which the refusal names the limit.</param>
internal sealed record StatedLimit(
    string Name,
    int Below,
    int Above,
    string Refusal,
    Func<SmallServer, int, Task<LimitReply>> SendAsync
);
