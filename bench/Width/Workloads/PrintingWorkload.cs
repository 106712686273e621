using Actors.Bench.Printing;

namespace Actors.Bench.Width.Workloads;

/// <summary>A library's members upload files, print them at two kinds of terminal, and ask for refunds.</summary>
internal sealed class PrintingWorkload : IWorkload
{
    private const int FileBytes = 50_000;
    private const string MemberHeader = "Last name,Member number,Group,Last day";

    private static readonly string[] s_groups = ["Adults", "Children", "Students", "Staff"];

    private readonly List<Upload> _uploads = [];

    public string Name => "printing";

    public async Task RunAsync(Installation site)
    {
        var members = People.Generate(2_000 * site.Scale, seed: 31);
        await ImportAsync(site, members);
        await UploadAsync(site, members[..(60 * site.Scale)]);
        await PrintByPinAsync(site, _uploads[..(20 * site.Scale)]);
        await PrintByQrCodeAsync(site, _uploads[^(20 * site.Scale)..]);
        await RefundAsync(site, _uploads[..(10 * site.Scale)]);
        await ReadAsync(site, members);
        await ConsolePages.MeasureWithTabsAsync(site, "/console/print/files", "/console/print/terminals/statistics");
        await Commands.MeasureBackupAsync(site, members.Length);
    }

    private static async Task ImportAsync(Installation site, Person[] members)
    {
        foreach (var name in s_groups)
        {
            // Version 2.3 has no groups, and ignores their column.
            using var created = await site.Staff.PostAsJsonAsync("/api/print/groups", new { name, monthlySheets = 99 });
        }

        var year = TimeProvider.System.GetUtcNow().Year;
        await MeasureAsync("preview an import of members", "&preview=true", year + 1, "new");
        await MeasureAsync("import members", "", year + 1, "new");
        await MeasureAsync("import the same members", "", year + 1, "unchanged");
        await MeasureAsync("import a new last day for all members", "", year + 2, "updated");
        if (site.Costs.Last().Value is null)
        {
            // In a version without last days, the undo would remove the members.
            return;
        }

        await site.MeasureAsync(new("undo that import", Floor.RowWritten), members.Length, async () =>
        {
            var latest = (await site.GetAsync("/api/print/member-imports")).GetProperty("items")[0];
            var undone = await site.PostAsync($"/api/print/member-imports/{latest.GetProperty("id")}/undo");
            Installation.Expect(undone, "count", members.Length);
        });

        Task MeasureAsync(string name, string query, int lastYear, string outcome) =>
            site.MeasureAsync(new(name, Floor.RowWritten), members.Length, async () =>
            {
                var rows = members.Select(member =>
                    $"{member.Surname},{member.Reference},{s_groups[member.Birth.Day % s_groups.Length]},{lastYear}-08-31"
                );
                var path = $"/api/print/members/import?suggestions=true{query}";
                var answer = await site.PostCsvAsync(path, MemberHeader, rows);
                Installation.Expect(answer.GetProperty("counts"), outcome, members.Length);
            });
    }

    private async Task UploadAsync(Installation site, Person[] owners)
    {
        var pdf = PdfBuilder.LargerThan(FileBytes);
        await site.MeasureEachAsync(new("register a file", Floor.Commit), owners, async owner =>
        {
            var file = new
            {
                surname = owner.Surname,
                number = owner.Reference,
                filename = $"{owner.GivenName}.pdf",
            };
            var registered = await site.SendAsVisitorAsync(HttpMethod.Post, "/print/file", file);
            _uploads.Add(new(owner, registered.GetProperty("pin").GetString()!));
        });
        await site.MeasureEachAsync(new("upload a PDF of 50 kB", Floor.Commit), _uploads, upload =>
            site.SendAsVisitorAsync(HttpMethod.Post, $"/print/file/{upload.Pin}", new ByteArrayContent(pdf))
        );
        await site.MeasureEachAsync(new("change a file's options", Floor.Commit), _uploads, upload =>
            site.SendAsVisitorAsync(HttpMethod.Patch, $"/print/file/{upload.Pin}", new { options = new { copies = 2 } })
        );
    }

    /// <summary>Acts as the terminal's page, at which visitors type their PINs.</summary>
    private static async Task PrintByPinAsync(Installation site, List<Upload> uploads)
    {
        var token = await AddTerminalAsync(site, "Entrance");
        await using var hub = await site.ConnectAsync($"/hubs/terminals?access_token={token}");
        using var downloads = site.Api.CreateClient(admin: false);
        downloads.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", token);
        await site.MeasureEachAsync(new("print by PIN", Floor.Commit, Interface.Hub), uploads, async upload =>
        {
            await hub.InvokeAsync("Print", CancellationToken.None, upload.Pin);
            var job = await hub.ReceiveAsync("Job");
            var id = job.GetProperty("id").GetString();
            await hub.InvokeAsync("Acknowledge", CancellationToken.None, id);
            await downloads.GetByteArrayAsync($"/print/static/{job.GetProperty("files")[0].GetProperty("filename")}");
            await hub.InvokeAsync("Progress", CancellationToken.None, new { id, state = "done" });
        });
    }

    private static async Task PrintByQrCodeAsync(Installation site, List<Upload> uploads)
    {
        await using var terminal = new BenchTerminal(site.Api.BaseAddress, await AddTerminalAsync(site, "Upstairs"));
        await terminal.ConnectAsync();
        var step = new Step("print by QR code, on print-api's socket", Floor.Commit, Interface.Hub);
        await site.MeasureEachAsync(step, uploads, async upload =>
        {
            var printed = terminal.WaitForJobAsync();
            var order = new { qr_token = terminal.QrToken, files = new[] { upload.Pin } };
            await site.SendAsVisitorAsync(HttpMethod.Post, "/print/qr", order);
            await printed.WaitAsync(Poll.Timeout);
        });
    }

    private static async Task RefundAsync(Installation site, List<Upload> uploads)
    {
        var prints = new List<string>();
        await site.MeasureEachAsync(new("report a missing print", Floor.Commit), uploads, async upload =>
        {
            var path = $"/api/print/files/{upload.Pin}";
            var file = await site.SendAsVisitorAsync(HttpMethod.Get, path);
            var print = file.GetProperty("prints")[0].GetProperty("id").GetString()!;
            var owner = new { surname = upload.Owner.Surname, number = upload.Owner.Reference };
            await site.SendAsVisitorAsync(HttpMethod.Put, $"{path}/missing-prints/{print}", owner);
            prints.Add(print);
        });
        await site.MeasureListAsync("list requests for refunds", "/api/print/desk/refund-requests", uploads.Count);
        await site.MeasureEachAsync(new("grant a refund", Floor.Commit), prints, print =>
            site.PostAsync($"/api/print/desk/refund-requests/{print}/grant")
        );
    }

    private async Task ReadAsync(Installation site, Person[] members)
    {
        var member = members[0];
        await site.MeasureListAsync("list members", "/api/print/members", members.Length);
        await site.MeasureListAsync("search members", $"/api/print/members?search={member.Reference}", 1);
        await site.MeasureListAsync("list groups", "/api/print/groups", s_groups.Length);
        await site.MeasureGetAsync(
            "identify a member",
            $"/print/is_union_member?surname={member.Surname}&number={member.Reference}"
        );
        await site.MeasureGetAsync("read a file", $"/api/print/files/{_uploads[0].Pin}");
        await site.MeasureGetAsync("read the upload page's configuration", "/api/print/configuration");
        await site.MeasureListAsync("list files at the desk", "/api/print/desk/files", _uploads.Count);
        await site.MeasureGetAsync("search files at the desk", $"/api/print/desk/files?search={member.Surname}");
        await site.MeasureGetAsync("count files at the desk", "/api/print/desk/counts");
        await site.MeasureListAsync("list terminals", "/api/print/terminals", 2);
        await site.MeasureReadAsync(new("statistics by day", Floor.Request), async () =>
            Installation.Expect(await site.GetAsync("/api/print/statistics"), "prints", 40 * site.Scale)
        );
        await site.MeasureGetAsync("print report", "/api/print/report");
        await site.MeasureWorkbookAsync(
            "print report as a workbook, per print",
            "/api/print/report.xlsx",
            40 * site.Scale
        );
    }

    private static async Task<string> AddTerminalAsync(Installation site, string name) =>
        (await site.PostAsync("/api/print/terminals", new { name })).GetProperty("token").GetString()!;

    private sealed record Upload(Person Owner, string Pin);
}
