using System.IO.Compression;
using System.IO.Hashing;
using System.Net.Sockets;

namespace Actors.SystemTests.Printing;

/// <summary>Tests converting photos and office files, using the real conversion programs in their sandbox.</summary>
public sealed class ConversionTests(ConvertingApi api) : IClassFixture<ConvertingApi>, IDisposable
{
    private const double MaxImageDifference = 3;
    private readonly ScratchFolder _scratch = new(Prerequisite.Converter, Prerequisite.Poppler);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _scratch.Dispose();

    [Theory]
    [InlineData("photo.jpg")]
    [InlineData("photo.png")]
    [InlineData("photo.heic")]
    [InlineData("photo.webp")]
    [InlineData("photo.tiff")]
    [InlineData("photo.gif")]
    [InlineData("letter.doc")]
    [InlineData("table.xls")]
    [InlineData("slides.ppt")]
    [InlineData("letter.docx")]
    [InlineData("letter.odt")]
    [InlineData("letter.rtf")]
    [InlineData("notes.txt")]
    [InlineData("table.xlsx")]
    [InlineData("table.ods")]
    [InlineData("slides.pptx")]
    [InlineData("slides.odp")]
    public async Task Convert_EachSampleFormat_ProducesAnA4PdfThatMatchesTheExpectedImage(string name)
    {
        if (!name.StartsWith("photo", StringComparison.Ordinal))
        {
            Prerequisites.Require(Prerequisite.LibreOffice);
        }

        var pdf = await ConvertAsync(name, SampleFiles.Read(name));

        Assert.InRange(await _scratch.MeasureImageDifferenceAsync(pdf, name), 0, MaxImageDifference);
        Assert.True(
            await _scratch.MeasureImageDifferenceAsync(
                pdf,
                name.StartsWith("letter", StringComparison.Ordinal) ? "table.ods" : "letter.odt"
            ) > MaxImageDifference
        );
        Assert.Contains("(A4)", await _scratch.RunAsync("pdfinfo made.pdf"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Photo_WithTheFillOption_HasNoMargin_RegardlessOfItsExtension()
    {
        var pdf = await ConvertAsync("photo.docx", SampleFiles.Read("photo.jpg"), "?fill=true");

        Assert.InRange(await _scratch.MeasureImageDifferenceAsync(pdf, "photo.jpg.fill"), 0, MaxImageDifference);
        Assert.True(await _scratch.MeasureImageDifferenceAsync(pdf, "photo.jpg") > MaxImageDifference);
    }

    [Theory]
    [InlineData("windows-1252", "Chère Zoé")]
    [InlineData("windows-1251", "Привет, Иванов")]
    [InlineData("utf-16", "<html><b>Zoé Привет</b>")]
    public async Task Text_InOtherEncodings_IsPrintedVerbatim(string charset, string text)
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        using var saved = HttpTestExtensions.CreateEncodedContent(text, "text/plain", charset);

        var pdf = await ConvertAsync("a.txt", await saved.ReadAsByteArrayAsync(Cancellation));

        Assert.Equal(text, Assert.Single(await new Printout(pdf).ReadPageTextsAsync()).Trim());
    }

    [Theory]
    [InlineData("objects.docx", "4711 Chart Drawing")]
    [InlineData("objects.odt", "4711 Chart Drawing")]
    [InlineData("formulas.odp", "4711")]
    [InlineData("default-password.xls", "Toner")]
    [InlineData("default-password.xlsx", "Toner")]
    public async Task Document_WithObjectsOrExcelsDefaultPassword_IsPrintedInFull(string name, string words)
    {
        Prerequisites.Require(Prerequisite.LibreOffice);

        var text = await ConvertToTextAsync(name, SampleFiles.Read(name));

        Assert.All(words.Split(' '), word => Assert.Contains(word, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Spreadsheet_InAFrenchOrganisation_UsesItsFormatsUnlessACellHasALocale()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        await using var french = new FrenchApi();
        await french.InitializeAsync();

        foreach (var name in (string[])["numbers.xlsx", "numbers.xls", "numbers.ods"])
        {
            var pin = await french.RegisterFileAsync(filename: name);
            using var response = await french.PutDocumentAsync(pin, SampleFiles.Read(name), Cancellation);
            var (_, pdf) = await french.DownloadFileAsync(pin);

            var text = string.Concat(await new Printout(pdf).ReadPageTextsAsync());
            Assert.Matches(@"1\s234,50", text);
            Assert.Contains("März", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Slide_WithAFormulaInsideText_ShowsPowerPointsPictureOfIt()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);

        await _scratch.WriteAsync("made.pdf", await ConvertAsync("a.pptx", SampleFiles.Read("formulas.pptx")));

        Assert.Contains("4711", await _scratch.RunAsync("pdftotext made.pdf -"), StringComparison.Ordinal);
        Assert.Matches(@"(?m)^ +1 +0 image", await _scratch.RunAsync("pdfimages -list made.pdf"));
    }

    [Fact]
    public async Task Text_InChinese_IsPrintedInAFontThatHasIt()
    {
        Prerequisites.Require(Prerequisite.LibreOffice, Prerequisite.CjkFonts);

        await _scratch.WriteAsync("made.pdf", await ConvertAsync("a.txt", "申请表"u8.ToArray()));

        Assert.Contains("CJK", await _scratch.RunAsync("pdffonts made.pdf"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(',', "utf-8")]
    [InlineData(';', "windows-1252")]
    [InlineData('\t', "utf-16")]
    public async Task Csv_WiderThanAPage_PrintsEveryCellVerbatim(char separator, string charset)
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        string[] cells = ["Zoé", "0612345678", "=1+1", .. Enumerable.Range(10, 40).Select(number => $"column{number}")];
        var row = string.Join(separator, cells);
        using var saved = HttpTestExtensions.CreateEncodedContent($"{row}\r\n{row}\r\n", "text/csv", charset);

        var text = await ConvertToTextAsync("a.csv", await saved.ReadAsByteArrayAsync(Cancellation));

        Assert.All(cells, cell => Assert.Contains(cell, text, StringComparison.Ordinal));
        Assert.DoesNotContain(separator.ToString(), text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fax_WithThreePages_PrintsAllOfThemUndistortedAndWithoutColour()
    {
        var pdf = await ConvertAsync("fax.tif", SampleFiles.Read("fax.tiff"));

        await _scratch.WriteAsync("made.pdf", pdf);
        Assert.Matches(@"(?m)^ +3 +2 image +1728 +2379 +gray", await _scratch.RunAsync("pdfimages -list made.pdf"));
    }

    [Fact]
    public async Task List_WithoutTheFormulaModuleAndFonts_NamesWhatIsMissing()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);

        var list = await _scratch.RunAsync(
            $$"""
            sed 's/^has_font() .*/has_font() { false; }/; s/has_office sm/false/' '{{ConvertScriptPath}}' >convert.sh
            echo list | bash convert.sh --box
            """
        );

        Assert.Contains("lacks:formulas\nlacks:cjk\nlacks:scripts\nlacks:emoji\n", list, StringComparison.Ordinal);
        Assert.Matches(@"libheif:\d+\.\d+", list);
    }

    [Fact]
    public async Task Document_WithLinksToServerFilesAndUrls_CannotLoadThem()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        using var inside = new TcpListener(IPAddress.Loopback, 0);
        inside.Start();
        await _scratch.WriteAsync("secret.txt", "the-secret"u8.ToArray());
        var links = (
            (string[])[$"file://{SampleFiles.GetPath("photo.png")}", $"http://{inside.LocalEndpoint}/a.png"]
        ).Select(link =>
            $"""<text:p><draw:frame svg:width="9cm" svg:height="9cm"><draw:image xlink:href="{link}" xlink:type="simple" xlink:actuate="onLoad"/></draw:frame></text:p>"""
        );
        var hostile = CreateOdtDocument(
            $"""
            <text:p>harmless</text:p>{string.Concat(links)}
            <text:section text:name="s"><text:section-source xlink:href="file://{_scratch.Folder}/secret.txt" text:filter-name="Text"/><text:p/></text:section>
            """
        );

        var pdf = await ConvertAsync("a.odt", hostile);

        var text = string.Concat(await new Printout(pdf).ReadPageTextsAsync());
        Assert.Contains("harmless", text, StringComparison.Ordinal);
        Assert.DoesNotContain("the-secret", text, StringComparison.Ordinal);
        Assert.True(await _scratch.MeasureImageDifferenceAsync(pdf, "letter.odt") < 15, "the photo is on the page");
        Assert.False(inside.Pending());
    }

    /// <summary>
    /// Simulates a malicious document that has taken over the converter, by running shell commands inside the sandbox.
    /// </summary>
    [Fact]
    public async Task Sandbox_FromInside_HasNoSecretsOrNetwork_AndEnforcesLimits()
    {
        var seen = await RunInSandboxAsync(
            """
            { ls -A / /etc; cat /proc/*/environ /proc/net/dev; hostname; grep CapEff /proc/self/status; ulimit -v; touch /usr/x /x /dev/x; } >out.pdf 2>\&1; exit 0
            """
        );

        Assert.DoesNotMatch(@"(?m)^(home|root|opt|passwd|hosts)$|^ *(?!lo:)\w+: +\d+ +\d+", seen);
        Assert.Contains("box\nCapEff:\t0000000000000000\n2097152\n", seen, StringComparison.Ordinal);
        Assert.Equal(3, seen.Split("Read-only file system").Length - 1);
        Assert.Equal("0", await RunInSandboxAsync("echo begun >out.pdf; sleep 1000"));
        Assert.Equal("0", await RunInSandboxAsync(@"head -c 300M /dev/zero >out.pdf || exit 1"));
    }

    [Fact]
    public async Task File_UnsupportedCorruptOrTooLarge_IsRejected_AndItsPinStaysUsable()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        // Make the PNG header claim 60,000 by 60,000 pixels with interlacing. An interlaced image cannot be streamed,
        // so a decoder would have to hold all of it in memory.
        var huge = SampleFiles.Read("photo.png");
        ((byte[])[0, 0, 0xEA, 0x60, 0, 0, 0xEA, 0x60, 8, 2, 0, 0, 1]).CopyTo(huge, 16);
        Crc32.Hash(huge.AsSpan(12, 17)).Reverse().ToArray().CopyTo(huge, 29);
        var pin = await api.RegisterFileAsync(filename: "photo.jpg");

        foreach (
            var (content, status, code) in ((byte[], int, string)[])
                [
                    (
                        """<svg xmlns="http://www.w3.org/2000/svg"><image href="file:///etc/passwd"/></svg>"""u8.ToArray(),
                        415,
                        "file_format"
                    ),
                    ("%!PS\n(%pipe%id) (w) file"u8.ToArray(), 415, "file_format"),
                    (SampleFiles.Read("letter.docx")[..2_000], 415, "file_format"),
                    ([0xFF, 0xD8, 0xFF, .. "push graphic-context"u8], 415, "file_truncated"),
                    (huge, 415, "photo_too_large"),
                    (CreateOdtDocument("<text:p>never closed"), 415, "file_not_converted"),
                    (PdfBuilder.Encrypted(), 415, "file_password_protected"),
                    (SampleFiles.Read("locked.docx"), 415, "file_password_protected"),
                    (SampleFiles.Read("locked.xls"), 415, "file_password_protected"),
                    (new byte[1_000_001], 413, "file_too_large"),
                ]
        )
        {
            using var refused = await UploadDocumentAsync(pin, content);
            await refused.ShouldBeProblemAsync((HttpStatusCode)status, code);
        }

        using var accepted = await UploadDocumentAsync(pin, SampleFiles.Read("photo.jpg"));
        Assert.Equal(HttpStatusCode.NoContent, accepted.StatusCode);
    }

    [Fact]
    public async Task Sandbox_WhenItsParentThreadExits_KeepsRunning()
    {
        System.Diagnostics.Process box = null!;
        var thread = new Thread(() =>
        {
            box = System.Diagnostics.Process.Start(
                new System.Diagnostics.ProcessStartInfo("bash", [ConvertScriptPath, "--box"])
                {
                    UseShellExecute = false,
                    RedirectStandardInput = true,
                    RedirectStandardOutput = true,
                }
            )!;
            // Keep this thread alive until the sandbox has started. The data exceeds the pipe's buffer, so the write
            // blocks until the sandbox reads it.
            box.StandardInput.Write($"pdf 200001 fit color\n{new string('a', 200_000)}");
        });
        thread.Start();
        thread.Join();

        using (box)
        {
            await box.StandardInput.WriteAsync('a');
            Assert.StartsWith(
                "200001\na",
                await box.StandardOutput.ReadToEndAsync(Cancellation),
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task Api_WhenTheConverterLacksLibreOffice_ReportsTheSupportedFormats()
    {
        var port = LoopbackPorts.Allocate();
        await _scratch.RunAsync(
            $"sed 's/^has_office() .*/has_office() {{ false; }}/' '{ConvertScriptPath}' >convert.sh"
        );
        using var converter = System.Diagnostics.Process.Start(
            "socat",
            [$"TCP-LISTEN:{port},bind=127.0.0.1,fork", $"EXEC:bash {_scratch.Folder}/convert.sh --box,nofork"]
        );
        try
        {
            await _scratch.RunAsync($"socat -u /dev/null TCP:127.0.0.1:{port},retry=100,interval=0.1");
            await using var server = new ApiFactory { Settings = { ["Print:Converter"] = $"localhost:{port}" } };
            using var client = server.CreateClientWithToken();
            using var registered = await client.PostAsJsonAsync(
                "/print/file".ToUri(),
                new { filename = "a" },
                Cancellation
            );
            var document = $"/api/print/files/{(await registered.ReadJsonAsync())["pin"]}/document".ToUri();

            using var refused = await client.PutAsync(
                document,
                new ByteArrayContent(SampleFiles.Read("letter.docx")),
                Cancellation
            );
            using var accepted = await client.PutAsync(
                document,
                new ByteArrayContent(SampleFiles.Read("photo.webp")),
                Cancellation
            );

            Assert.EndsWith(
                "pdf, jpeg, png, heic, webp, tiff, gif.",
                (string?)
                    (await refused.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "file_format"))["detail"],
                StringComparison.Ordinal
            );
            Assert.Equal(HttpStatusCode.NoContent, accepted.StatusCode);
            var printing = (await client.GetFromJsonAsync<JsonNode>("/readyz", Cancellation))!["printing"]!;
            // An old libheif may follow, depending on this machine.
            Assert.StartsWith(
                """["LibreOffice Writer","LibreOffice Calc","LibreOffice Impress""",
                printing["missing"]!.ToJsonString(),
                StringComparison.Ordinal
            );
            Assert.Equal(
                printing["formats"]!.ToJsonString(),
                (await client.GetFromJsonAsync<JsonNode>("/api/print/configuration", Cancellation))![
                    "formats"
                ]!.ToJsonString()
            );
        }
        finally
        {
            converter.Kill();
        }
    }

    private static string ConvertScriptPath => Repository.PathOf("api/Printing/convert.sh");

    /// <summary>Returns the sample document letter.odt, with its text replaced by the given XML.</summary>
    private static byte[] CreateOdtDocument(string body)
    {
        using var file = new MemoryStream();
        file.Write(SampleFiles.Read("letter.odt"));
        using (var archive = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var content = archive.GetEntry("content.xml")!.Open();
            var text = new StreamReader(content).ReadToEnd();
            var header = text[..text.IndexOf("<office:body>", StringComparison.Ordinal)];
            content.SetLength(0);
            content.Write(
                Encoding.UTF8.GetBytes(
                    $"{header}<office:body><office:text>{body}</office:text></office:body></office:document-content>"
                )
            );
        }

        return file.ToArray();
    }

    /// <summary>
    /// Runs shell commands inside the converter's sandbox with a three-second time limit, and returns their output.
    /// </summary>
    private Task<string> RunInSandboxAsync(string commands) =>
        _scratch.RunAsync(
            $"""
            sed 's/^seconds=45/seconds=3/; s#^    --convert).*#--convert) {commands} ;;#' '{ConvertScriptPath}' >convert.sh
            echo 'pdf 0 fit color' | env -i PATH=/usr/bin bash convert.sh --box 2>/dev/null
            """
        );

    private Task<HttpResponseMessage> UploadDocumentAsync(string pin, byte[] content, string query = "") =>
        api.AnonymousClient.PutAsync(
            $"/api/print/files/{pin}/document{query}".ToUri(),
            new ByteArrayContent(content),
            Cancellation
        );

    private async Task<string> ConvertToTextAsync(string name, byte[] content) =>
        string.Concat(await new Printout(await ConvertAsync(name, content)).ReadPageTextsAsync());

    /// <summary>Uploads a file and returns the PDF that a terminal receives.</summary>
    private async Task<byte[]> ConvertAsync(string name, byte[] content, string query = "")
    {
        var pin = await api.RegisterFileAsync(filename: name);
        using var response = await UploadDocumentAsync(pin, content, query);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
        return (await api.DownloadFileAsync(pin)).Content;
    }

    private sealed class FrenchApi() : PrintApi(["--Public:Language=fr"])
    {
        protected override bool UsesRealConverter => true;
    }
}
