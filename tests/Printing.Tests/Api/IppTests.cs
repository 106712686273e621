using System.IO.Compression;
using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests personal printers over IPP, in normal use and under attack.</summary>
[Collection(PrintCollection.Name)]
public sealed class IppTests(PrintApi api)
{
    // Status codes and job states from RFC 8011.
    private const int ClientErrorNotPossible = 0x404;
    private const int ClientErrorNotFound = 0x406;
    private const int ClientErrorAttributesNotSupported = 0x40b;
    private const int ServerErrorBusy = 0x507;
    private const int JobStatePending = 3;
    private const int JobStateAborted = 8;

    private readonly IppClient _ipp = new(api);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Job_IgnoresPagesBeyondTheLast_AndSendsThePinInANotification()
    {
        var printer = await _ipp.NewPrinterAsync("fr");

        var response = await _ipp.PrintAsync(
            printer,
            PdfBuilder.WithPageCount(5),
            new(IppTag.Name, "job-name", "Bail"),
            new(IppTag.Range, "page-ranges", (1, 1), (4, int.MaxValue))
        );

        var pin = (string)Assert.Single(await _ipp.ListJobsAsync(printer))!["pin"]!;
        Assert.Equal("1,4-5", (string?)(await api.DownloadFileAsync(pin)).File["options"]!["pages"]);
        Assert.DoesNotContain(pin, Encoding.UTF8.GetString(response.Write()), StringComparison.Ordinal);
        using var minted = await api.AnonymousClient.PostAsync(
            $"{printer.PagePath}/tokens".ToUri(),
            content: null,
            Cancellation
        );
        using var member = api.Server.CreateClient(admin: false);
        member.DefaultRequestHeaders.Authorization = new("Bearer", (string?)(await minted.ReadJsonAsync())["token"]);
        var inbox = await member.GetUntilAsync("/push/notifications", page => page["items"]!.AsArray().Count > 0);
        Assert.Equal($"PIN {pin}\u00a0: Bail", (string?)inbox["items"]![0]!["body"]);
        var history = await api.AdminClient.GetStringAsync("/api/push/messages", Cancellation);
        Assert.DoesNotContain(pin, history, StringComparison.Ordinal);
        using var impersonation = await api.AdminClient.PostAsync(
            $"/api/users/{JsonNode.Parse(history)!["items"]![0]!["user"]}/tokens".ToUri(),
            content: null,
            Cancellation
        );
        Assert.Contains(
            "personal printers",
            (string?)(await impersonation.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid"))["detail"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Job_MonochromeWithoutGhostscript_TurnsTheColourOptionOff()
    {
        await using var converter = new ManualConverter("jpeg");
        await using var server = await PrintApi.StartAsync(converter.CommandLineArgument);
        var ipp = new IppClient(server);
        var printer = await ipp.NewPrinterAsync();
        var monochrome = new IppAttributeValues(IppTag.Keyword, "print-color-mode", "monochrome");

        await ipp.PrintAsync(printer, PdfBuilder.WithPageCount(1), monochrome);

        var pin = (string)Assert.Single(await ipp.ListJobsAsync(printer))!["pin"]!;
        Assert.False((bool)(await server.DownloadFileAsync(pin)).File["options"]!["colour"]!);
    }

    [Fact]
    public async Task Job_CannotBeReadCancelledOrCompletedThroughAnotherPrinter()
    {
        var ann = await _ipp.NewPrinterAsync();
        var waiting = new IppAttributeValues(
            IppTag.Integer,
            "job-id",
            (await _ipp.SendAsync(ann, IppPrinter.Operation.CreateJob, [])).GetNumber("job-id")!.Value
        );
        await _ipp.PrintAsync(ann, PdfBuilder.WithPageCount(1));

        // Try through another member's printer, and through one that an attacker created with Ann's surname and number.
        foreach (
            var other in (TestPrinter[])[await _ipp.NewPrinterAsync(), await _ipp.NewPrinterAsync(member: ann.Member)]
        )
        {
            foreach (
                var operation in (IppPrinter.Operation[])
                    [
                        IppPrinter.Operation.GetJobAttributes,
                        IppPrinter.Operation.CancelJob,
                        IppPrinter.Operation.SendDocument,
                        IppPrinter.Operation.CloseJob,
                    ]
            )
            {
                var result = await _ipp.SendAsync(
                    other,
                    operation,
                    PdfBuilder.WithPageCount(1),
                    waiting,
                    new(IppTag.Boolean, "last-document", true)
                );
                Assert.Equal(ClientErrorNotFound, result.Code);
            }

            await _ipp.SendAsync(other, IppPrinter.Operation.CancelMyJobs, [], waiting with { Name = "job-ids" });
            var jobs = await _ipp.SendAsync(
                other,
                IppPrinter.Operation.GetJobs,
                [],
                new IppAttributeValues(IppTag.Keyword, "which-jobs", "all")
            );
            Assert.Null(jobs.GetNumber("job-id"));
            Assert.Empty(await _ipp.ListJobsAsync(other));
        }

        Assert.Equal(
            JobStatePending,
            (await _ipp.SendAsync(ann, IppPrinter.Operation.GetJobAttributes, [], waiting)).GetNumber("job-state")
        );
        Assert.Equal(0, (await _ipp.SendAsync(ann, IppPrinter.Operation.CancelJob, [], waiting)).Code);
        var sentAfterCancel = await _ipp.SendAsync(
            ann,
            IppPrinter.Operation.SendDocument,
            PdfBuilder.WithPageCount(1),
            waiting,
            new(IppTag.Boolean, "last-document", true)
        );
        Assert.Equal(ClientErrorNotPossible, sentAfterCancel.Code);
        using var byKey = await api.AnonymousClient.GetAsync(
            $"/api/print/printers/{ann.IppUrl.Split('/')[^1]}".ToUri(),
            Cancellation
        );
        await byKey.ShouldBeProblemAsync(HttpStatusCode.NotFound, "printer_unknown");
    }

    [Fact]
    public async Task Job_ThatCannotBePrinted_IsAborted_AndThePrintersWebPageShowsWhy()
    {
        var printer = await _ipp.NewPrinterAsync();
        using var bomb = new MemoryStream();
        await using (var gzip = new GZipStream(bomb, CompressionLevel.Optimal, leaveOpen: true))
        {
            await gzip.WriteAsync(new byte[50_000_000], Cancellation);
        }

        var packed = new IppAttributeValues(IppTag.Keyword, "compression", "gzip");
        foreach (
            var (document, attribute, problem) in ((byte[], IppAttributeValues, string)[])
                [
                    (bomb.ToArray(), packed, "file_too_large"),
                    ("no gzip"u8.ToArray(), packed, "file_corrupted"),
                    ("%!PS"u8.ToArray(), new(IppTag.Name, "job-name", new string('é', 500)), "file_format"),
                    (
                        PdfBuilder.Encrypted(),
                        new(IppTag.Keyword, "print-color-mode", "monochrome"),
                        "file_password_protected"
                    ),
                    (PdfBuilder.WithPageCount(2), new(IppTag.Integer, "copies", 26), "file_too_long"),
                    (PdfBuilder.WithPageCount(2), new(IppTag.Range, "page-ranges", (3, 4)), "page_unknown"),
                ]
        )
        {
            Assert.Equal(JobStateAborted, (await _ipp.PrintAsync(printer, document, attribute)).GetNumber("job-state"));
            Assert.Equal(problem, (string?)(await _ipp.ListJobsAsync(printer))[0]!["problem"]);
        }

        var invalidRange = await _ipp.SendAsync(
            printer,
            IppPrinter.Operation.PrintJob,
            [],
            new IppAttributeValues(IppTag.Range, "page-ranges", (-1, 0))
        );
        Assert.Equal(ClientErrorAttributesNotSupported, invalidRange.Code);
        foreach (
            var garbage in (byte[][])
                [
                    [],
                    [2, 0, 0, 2, 0, 0, 0, 1, 0x44, 0, 1, 97, 0, 0, 3],
                    new byte[100_000],
                ]
        )
        {
            using var response = await api.AnonymousClient.PostAsync(
                new Uri(printer.IppUrl).AbsolutePath.ToUri(),
                new ByteArrayContent(garbage),
                Cancellation
            );
            Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        }
    }

    [Fact]
    public async Task PrinterPage_AfterAFileIsDeleted_NoLongerShowsItsPin()
    {
        var printer = await _ipp.NewPrinterAsync();
        await _ipp.PrintAsync(printer, PdfBuilder.WithPageCount(1));

        using var deleted = await api.AdminClient.DeleteAsync(
            $"/print/file/{(await _ipp.ListJobsAsync(printer))[0]!["pin"]}".ToUri(),
            Cancellation
        );

        Assert.Empty(await _ipp.ListJobsAsync(printer));
    }

    [Fact]
    public async Task Printer_AfterRevocationOrReuseOfItsMembersNumber_ReturnsNotFound()
    {
        TestPrinter[] printers =
        [
            await _ipp.NewPrinterAsync(),
            await _ipp.NewPrinterAsync(),
            await _ipp.NewPrinterAsync(),
        ];
        Assert.Contains(
            new Uri(printers[0].IppUrl).AbsolutePath,
            await api.AnonymousClient.GetStringAsync($"{printers[0].PagePath}/printer.mobileconfig", Cancellation),
            StringComparison.Ordinal
        );

        (await api.AnonymousClient.DeleteAsync(printers[0].PagePath.ToUri(), Cancellation)).EnsureSuccessStatusCode();
        (
            await api.AdminClient.DeleteAsync(
                $"/api/print/members/by-id/{printers[1].Member.Id}/printers".ToUri(),
                Cancellation
            )
        ).EnsureSuccessStatusCode();
        var successor = new { users = new[] { new { username = "Other", union_number = printers[2].Member.Number } } };
        (
            await api.AdminClient.PostAsJsonAsync("/print/is_union_member", successor, Cancellation)
        ).EnsureSuccessStatusCode();

        foreach (var printer in printers)
        {
            Assert.Equal(
                HttpStatusCode.NotFound,
                (await api.AnonymousClient.GetAsync(printer.PagePath.ToUri(), Cancellation)).StatusCode
            );
            Assert.Equal(
                HttpStatusCode.NotFound,
                (
                    await api.AnonymousClient.PostAsync(
                        new Uri(printer.IppUrl).AbsolutePath.ToUri(),
                        content: null,
                        Cancellation
                    )
                ).StatusCode
            );
        }
    }

    [Fact]
    public async Task CreatePrinter_BeyondTheLimit_DoesNotEvictExistingPrinters()
    {
        var unused = await _ipp.NewPrinterAsync();
        var owner = new { surname = IppClient.Surname, number = unused.Member.Number };

        for (var i = 1; i < PrinterStore.MaxPrintersPerMember; i++)
        {
            await _ipp.NewPrinterAsync(member: unused.Member);
        }

        using var excess = await api.AnonymousClient.PostAsJsonAsync("/api/print/printers", owner, Cancellation);

        await _ipp.PrintAsync(unused, PdfBuilder.WithPageCount(1));
        await excess.ShouldBeProblemAsync(HttpStatusCode.Conflict, "printers_too_many");
        using var stranger = await api.AnonymousClient.PostAsJsonAsync(
            "/api/print/printers",
            new { surname = IppClient.Surname, number = "0" },
            Cancellation
        );
        await stranger.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "member_none");
    }

    [Fact]
    public async Task Printer_AllowsOnlyTwoUnfinishedUploadsAtATime()
    {
        var printer = await _ipp.NewPrinterAsync();
        var address = new Uri(printer.IppUrl);
        using System.Net.Sockets.TcpClient one = new(address.Host, address.Port),
            two = new(address.Host, address.Port),
            three = new(address.Host, address.Port);
        byte[] partialRequest =
        [
            .. Encoding.ASCII.GetBytes(
                $"POST {address.AbsolutePath} HTTP/1.1\r\nHost: {address.Authority}\r\nContent-Length: 900000\r\n\r\n"
            ),
            .. IppClient.BuildRequest(printer, IppPrinter.Operation.PrintJob, []),
            .. new byte[50_000],
        ];

        await await Task.WhenAny(
            ((System.Net.Sockets.TcpClient[])[one, two, three]).Select(async client =>
            {
                await client.GetStream().WriteAsync(partialRequest, Cancellation);
                await client.GetStream().ReadExactlyAsync(new byte[1], Cancellation);
            })
        );

        var third = await _ipp.SendAsync(printer, IppPrinter.Operation.PrintJob, PdfBuilder.WithPageCount(1));
        Assert.Equal(ServerErrorBusy, third.Code);
        await _ipp.PrintAsync(await _ipp.NewPrinterAsync(), PdfBuilder.WithPageCount(1));
    }
}
