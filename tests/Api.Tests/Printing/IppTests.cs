using System.IO.Compression;
using Actors.Api.Printing;

namespace Actors.Api.Tests.Printing;

/// <summary>Personal printers, as CUPS and its conformance tests use them, and as somebody would misuse them.</summary>
public sealed class IppTests(PrintApi api) : IClassFixture<PrintApi>, IDisposable
{
    private const string ToRaster = "CONTENT_TYPE=application/pdf FINAL_CONTENT_TYPE=image/pwg-raster /usr/lib/cups/filter/pdftoraster 1 a a 1";
    private readonly Samples _samples = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _samples.Dispose();

    /// <summary>Debian ships the tests without their documents: one small file of each format stands in.</summary>
    [Theory]
    [InlineData("ipp-1.1", 25)]
    [InlineData("ipp-2.0", 26)]
    [InlineData("ipp-everywhere", 45)]
    public async Task Ipptool_ConformanceTests_AllPass(string suite, int atLeast)
    {
        var printer = await NewPrinterAsync();
        await _samples.WriteAsync("a.pdf", PdfBuilder.Pages(1));
        await _samples.RunAsync($"""
            {ToRaster} 'MediaClass=PwgRaster Resolution=50dpi PageSize=A6' a.pdf >a.pwg 2>/dev/null
            cp /usr/share/cups/ipptool/ipp-*.test .
            for file in $(sed -n 's/^\s*FILE \([^$]*\)$/\1/p' *.test | sort -u); do
                case $file in *.pwg) sample=a.pwg ;; *.jpg) sample='{Samples.PathOf("photo.jpg")}' ;; *) sample=a.pdf ;; esac
                install -D "$sample" $file
            done
            """);

        var report = await _samples.RunAsync($"ipptool -t -I -f a.pdf {(suite is "ipp-1.1" ? "-V 1.1" : "-V 2.0")} {printer.Address} {suite}.test | grep -v SKIP");

        TestContext.Current.TestOutputHelper!.WriteLine(report);
        Assert.DoesNotContain("[FAIL]", report, StringComparison.Ordinal);
        Assert.True(report.Split("[PASS]").Length > atLeast, report);
        Assert.All(await JobsAsync(printer), job => Assert.Null(job!["problem"]));
    }

    [Fact]
    public async Task Cups_WithTheLineOfThePage_PrintsAndKeepsCopiesSidesColourAndPages()
    {
        var printer = await NewPrinterAsync();
        await _samples.RunAsync($$"""
            img2pdf --pagesize A4 -o three.pdf {{string.Join(' ', Enumerable.Repeat($"'{Samples.PathOf("photo.jpg")}'", 3))}}
            chmod go+x . && mkdir -p cups/{spool/tmp,cache} && export CUPS_SERVER=$PWD/cups/socket PATH=$PATH:/usr/sbin
            printf '%s\n' "Listen $CUPS_SERVER" 'Browsing No' 'DefaultAuthType None' '<Policy default>' '<Limit All>' 'Order deny,allow' '</Limit>' '</Policy>' >cups/cupsd.conf
            printf "%s $PWD/cups%s\n" ServerRoot '' StateDir '' RequestRoot /spool TempDir /spool/tmp CacheDir /cache ErrorLog /log AccessLog /access PageLog /pages Printcap /printcap >cups/files.conf
            cupsd -f -c $PWD/cups/cupsd.conf -s $PWD/cups/files.conf & trap 'kill $!; wait; tail cups/log' EXIT
            until lpstat -r 2>/dev/null | grep -q 'is running'; do kill -0 $!; sleep 0.1; done
            lpadmin -p counter -E -v {{printer.Address}} -m everywhere
            until [ -f cups/ppd/counter.ppd ]; do [ $SECONDS -lt 100 ]; sleep 0.1; done
            lp -d counter -t 'Zoé’s essay' -n 2 -P 2-3 -o sides=two-sided-long-edge -o print-color-mode=monochrome three.pdf
            lp -d counter -t colour -o print-color-mode=color three.pdf
            while [ -n "$(lpstat -o)" ]; do [ $SECONDS -lt 200 ]; sleep 0.2; done
            """);

        var jobs = await JobsAsync(printer);
        Assert.Equal(2, jobs.Count);
        Assert.EndsWith("Zoé’s essay", (string?)jobs[1]!["name"], StringComparison.Ordinal);
        var (colour, essay) = (await api.FetchAsync((string)jobs[0]!["pin"]!), await api.FetchAsync((string)jobs[1]!["pin"]!));
        Assert.Equal((2, true, 2), ((int)essay.File["options"]!["copies"]!, (bool)essay.File["options"]!["twoSided"]!, (int)essay.File["sheets"]!));
        Assert.False(await _samples.HasColourAsync(essay.Content));
        Assert.Equal(3, (int)colour.File["sheets"]!);
        Assert.True(await _samples.HasColourAsync(colour.Content));
    }

    [Theory]
    [InlineData("image/pwg-raster", "pwgraster -dcupsColorSpace=19 -dcupsBitsPerColor=8")]
    [InlineData("image/urf", "appleraster -dcupsColorSpace=19 -dcupsBitsPerColor=8")]
    public async Task Raster_AsPhonesSendIt_BecomesAPdfThatLooksTheSame(string format, string device)
    {
        var printer = await NewPrinterAsync();
        await _samples.RunAsync($"img2pdf --pagesize A4 --auto-orient --border 5mm -o a.pdf '{Samples.PathOf("photo.jpg")}'; gs -q -r300 -sDEVICE={device} -o a.raster a.pdf");

        await PrintAsync(printer, await File.ReadAllBytesAsync(Path.Combine(_samples.Folder, "a.raster"), Cancel), new IppValues(IppTag.MediaType, "document-format", format));

        var (_, pdf) = await api.FetchAsync((string)Assert.Single(await JobsAsync(printer))!["pin"]!);
        Assert.InRange(await _samples.DistanceAsync(pdf, "photo.jpg"), 0, 6);
    }

    [Fact]
    public async Task Job_WithRangesBeyondItsEnd_KeepsThePagesItHas_AndNotifiesOfItsPin()
    {
        var printer = await NewPrinterAsync("fr");

        var answer = await PrintAsync(printer, PdfBuilder.Pages(5), new(IppTag.Name, "job-name", "Bail"), new(IppTag.Range, "page-ranges", (1, 1), (4, int.MaxValue)));

        var pin = (string)Assert.Single(await JobsAsync(printer))!["pin"]!;
        Assert.Equal("1,4-5", (string?)(await api.FetchAsync(pin)).File["options"]!["pages"]);
        Assert.DoesNotContain(pin, Encoding.UTF8.GetString(answer.Write()), StringComparison.Ordinal);
        using var minted = await api.Anyone.PostAsync($"{printer.Page}/tokens".ToUri(), content: null, Cancel);
        using var member = api.Process.CreateClient(admin: false);
        member.DefaultRequestHeaders.Authorization = new("Bearer", (string?)(await minted.ReadJsonAsync())["token"]);
        JsonArray notifications;
        while ((notifications = (await member.GetFromJsonAsync<JsonNode>("/push/notifications", Cancel))!["items"]!.AsArray()).Count == 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Cancel);
        }

        Assert.Equal($"PIN {pin} : Bail", (string?)notifications[0]!["body"]);
        var history = await api.Admin.GetStringAsync("/api/push/messages", Cancel);
        Assert.DoesNotContain(pin, history, StringComparison.Ordinal);
        using var impersonation = await api.Admin.PostAsync($"/api/users/{JsonNode.Parse(history)!["items"]![0]!["user"]}/tokens".ToUri(), content: null, Cancel);
        Assert.Contains("personal printers", (string?)(await impersonation.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid"))["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Job_OfOneAddress_IsNeitherSeenNorCancelledNorFilledByAnother()
    {
        var ann = await NewPrinterAsync();
        var waiting = new IppValues(IppTag.Integer, "job-id", (await AskAsync(ann, IppPrinter.Operation.CreateJob, [])).Number("job-id")!.Value);
        await PrintAsync(ann, PdfBuilder.Pages(1));

        // another member, and somebody who knows Ann's surname and number
        foreach (var other in (Printer[])[await NewPrinterAsync(), await NewPrinterAsync(member: ann.Member)])
        {
            foreach (var operation in (IppPrinter.Operation[])[IppPrinter.Operation.GetJobAttributes, IppPrinter.Operation.CancelJob, IppPrinter.Operation.SendDocument, IppPrinter.Operation.CloseJob])
            {
                Assert.Equal(0x406, (await AskAsync(other, operation, PdfBuilder.Pages(1), waiting, new(IppTag.Boolean, "last-document", true))).Code);
            }

            await AskAsync(other, IppPrinter.Operation.CancelMyJobs, [], waiting with { Name = "job-ids" });
            Assert.Null((await AskAsync(other, IppPrinter.Operation.GetJobs, [], new IppValues(IppTag.Keyword, "which-jobs", "all"))).Number("job-id"));
            Assert.Empty(await JobsAsync(other));
        }

        Assert.Equal(3, (await AskAsync(ann, IppPrinter.Operation.GetJobAttributes, [], waiting)).Number("job-state"));
        Assert.Equal(0, (await AskAsync(ann, IppPrinter.Operation.CancelJob, [], waiting)).Code);
        Assert.Equal(0x404, (await AskAsync(ann, IppPrinter.Operation.SendDocument, PdfBuilder.Pages(1), waiting, new(IppTag.Boolean, "last-document", true))).Code);
        using var byKey = await api.Anyone.GetAsync($"/api/print/printers/{ann.Address.Split('/')[^1]}".ToUri(), Cancel);
        await byKey.ShouldBeProblemAsync(HttpStatusCode.NotFound, "printer_unknown");
    }

    [Fact]
    public async Task Job_ThatCannotBePrinted_IsAborted_AndThePageSaysWhy()
    {
        var printer = await NewPrinterAsync();
        using var bomb = new MemoryStream();
        await using (var gzip = new GZipStream(bomb, CompressionLevel.Optimal, leaveOpen: true))
        {
            await gzip.WriteAsync(new byte[50_000_000], Cancel);
        }

        var packed = new IppValues(IppTag.Keyword, "compression", "gzip");
        foreach (var (document, attribute, problem) in ((byte[], IppValues, string)[])
        [
            (bomb.ToArray(), packed, "file_too_large"),
            ("no gzip"u8.ToArray(), packed, "file_corrupted"),
            ("%!PS"u8.ToArray(), new(IppTag.Name, "job-name", new string('é', 500)), "file_format"),
            (PdfBuilder.Encrypted(), new(IppTag.Keyword, "print-color-mode", "monochrome"), "file_corrupted"),
            (PdfBuilder.Pages(2), new(IppTag.Integer, "copies", 26), "file_too_long"),
            (PdfBuilder.Pages(2), new(IppTag.Range, "page-ranges", (3, 4)), "page_unknown"),
        ])
        {
            Assert.Equal(8, (await PrintAsync(printer, document, attribute)).Number("job-state"));
            Assert.Equal(problem, (string?)(await JobsAsync(printer))[0]!["problem"]);
        }

        Assert.Equal(0x40b, (await AskAsync(printer, IppPrinter.Operation.PrintJob, [], new IppValues(IppTag.Range, "page-ranges", (-1, 0)))).Code);
        foreach (var garbage in (byte[][])[[], [2, 0, 0, 2, 0, 0, 0, 1, 0x44, 0, 1, 97, 0, 0, 3], new byte[100_000]])
        {
            using var answer = await api.Anyone.PostAsync(new Uri(printer.Address).AbsolutePath.ToUri(), new ByteArrayContent(garbage), Cancel);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }
    }

    [Fact]
    public async Task Page_AfterAFileWasDeleted_ShowsItsPinNoMore()
    {
        var printer = await NewPrinterAsync();
        await PrintAsync(printer, PdfBuilder.Pages(1));

        using var deleted = await api.Admin.DeleteAsync($"/print/file/{(await JobsAsync(printer))[0]!["pin"]}".ToUri(), Cancel);

        Assert.Empty(await JobsAsync(printer));
    }

    [Fact]
    public async Task Address_EndedByItsMemberOrTheStaff_OrWhoseNumberWentToAnother_OpensNothing()
    {
        Printer[] printers = [await NewPrinterAsync(), await NewPrinterAsync(), await NewPrinterAsync()];
        Assert.Contains(new Uri(printers[0].Address).AbsolutePath, await api.Anyone.GetStringAsync($"{printers[0].Page}/printer.mobileconfig", Cancel), StringComparison.Ordinal);

        (await api.Anyone.DeleteAsync(printers[0].Page.ToUri(), Cancel)).EnsureSuccessStatusCode();
        (await api.Admin.DeleteAsync($"/api/print/members/by-id/{printers[1].Member.Id}/printers".ToUri(), Cancel)).EnsureSuccessStatusCode();
        var successor = new { users = new[] { new { username = "Other", union_number = printers[2].Member.Number } } };
        (await api.Admin.PostAsJsonAsync("/print/is_union_member", successor, Cancel)).EnsureSuccessStatusCode();

        foreach (var printer in printers)
        {
            Assert.Equal(HttpStatusCode.NotFound, (await api.Anyone.GetAsync(printer.Page.ToUri(), Cancel)).StatusCode);
            Assert.Equal(HttpStatusCode.NotFound, (await api.Anyone.PostAsync(new Uri(printer.Address).AbsolutePath.ToUri(), content: null, Cancel)).StatusCode);
        }
    }

    [Fact]
    public async Task Addresses_CreatedWithAMembersNumber_DisplaceNoExistingOne()
    {
        var unused = await NewPrinterAsync();
        var owner = new { surname = "Ann", number = unused.Member.Number };

        for (var i = 1; i < PrinterStore.MaxPrinters; i++)
        {
            await NewPrinterAsync(member: unused.Member);
        }

        using var excess = await api.Anyone.PostAsJsonAsync("/api/print/printers", owner, Cancel);

        await PrintAsync(unused, PdfBuilder.Pages(1));
        await excess.ShouldBeProblemAsync(HttpStatusCode.Conflict, "printers_too_many");
        using var stranger = await api.Anyone.PostAsJsonAsync("/api/print/printers", new { surname = "Ann", number = "0" }, Cancel);
        await stranger.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "member_none");
    }

    [Fact]
    public async Task Documents_OfOnePrinterThatNeverEnd_AreSpooledTwoAtATime()
    {
        var printer = await NewPrinterAsync();
        var address = new Uri(printer.Address);
        using System.Net.Sockets.TcpClient one = new(address.Host, address.Port), two = new(address.Host, address.Port), three = new(address.Host, address.Port);
        byte[] begun =
        [
            .. Encoding.ASCII.GetBytes($"POST {address.AbsolutePath} HTTP/1.1\r\nHost: {address.Authority}\r\nContent-Length: 900000\r\n\r\n"),
            .. Request(printer, IppPrinter.Operation.PrintJob, []), .. new byte[50_000],
        ];

        await await Task.WhenAny(((System.Net.Sockets.TcpClient[])[one, two, three]).Select(async client =>
        {
            await client.GetStream().WriteAsync(begun, Cancel);
            await client.GetStream().ReadExactlyAsync(new byte[1], Cancel);
        }));

        Assert.Equal(0x507, (await AskAsync(printer, IppPrinter.Operation.PrintJob, PdfBuilder.Pages(1))).Code);
        await PrintAsync(await NewPrinterAsync(), PdfBuilder.Pages(1));
    }

    private static byte[] Request(Printer printer, IppPrinter.Operation operation, IppValues[] attributes)
    {
        List<IppValues> all =
            [new(IppTag.Charset, "attributes-charset", "utf-8"), new(IppTag.Language, "attributes-natural-language", "en"), new(IppTag.Uri, "printer-uri", printer.Address), .. attributes];
        return [.. new IppMessage(0x0200, (ushort)operation, 1, [(IppTag.Operation, all)]).Write()];
    }

    /// <summary>Of a new member, unless one is named.</summary>
    private async Task<Printer> NewPrinterAsync(string language = "en", (long Id, string Number)? member = null)
    {
        if (member is null)
        {
            var number = $"{Random.Shared.NextInt64()}";
            using var added = await api.Admin.PostAsJsonAsync("/api/print/members", new { surname = "Ann", unionNumber = number }, Cancel);
            member = ((long)(await added.ReadJsonAsync())["id"]!, number);
        }

        using var made = await api.Anyone.PostAsJsonAsync("/api/print/printers", new { surname = "ann", number = member.Value.Number, language }, Cancel);
        var page = $"/api/print/printers/{(await made.ReadJsonAsync())["secret"]}";
        return new(page, (string)(await api.Anyone.GetFromJsonAsync<JsonNode>(page, Cancel))!["address"]!, member.Value);
    }

    private async Task<JsonArray> JobsAsync(Printer printer) => (await api.Anyone.GetFromJsonAsync<JsonNode>(printer.Page, Cancel))!["jobs"]!.AsArray();

    private async Task<IppMessage> PrintAsync(Printer printer, byte[] document, params IppValues[] attributes)
    {
        var answer = await AskAsync(printer, IppPrinter.Operation.PrintJob, document, attributes);
        Assert.Equal(0, answer.Code);
        return answer;
    }

    private async Task<IppMessage> AskAsync(Printer printer, IppPrinter.Operation operation, byte[] document, params IppValues[] attributes)
    {
        using var request = new ByteArrayContent([.. Request(printer, operation, attributes), .. document]);
        using var answer = await api.Anyone.PostAsync(new Uri(printer.Address).AbsolutePath.ToUri(), request, Cancel);
        return await IppMessage.ReadAsync(await answer.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(Cancel), Cancel);
    }

    private sealed record Printer(string Page, string Address, (long Id, string Number) Member);
}
