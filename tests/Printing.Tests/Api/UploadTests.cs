using System.Net.Sockets;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests which uploads are accepted and which are rejected.</summary>
[Collection(PrintCollection.Name)]
public sealed class UploadTests(PrintApi api)
{
    /// <summary>
    /// Factories for invalid and malicious files. Each file is built only when its test runs, because building the
    /// decompression bomb means compressing 800 MiB.
    /// </summary>
    private static readonly Dictionary<string, Func<byte[]>> s_invalidFiles = new(StringComparer.Ordinal)
    {
        ["empty"] = () => [],
        ["no PDF"] = () => Encoding.UTF8.GetBytes("Hello, printer!"),
        ["read as text"] = PdfBuilder.CorruptedByUtf8,
        ["only its empty page is readable"] = PdfBuilder.WithEmptyAndDamagedPages,
        ["a damaged first page"] = PdfBuilder.WithDamagedFirstPage,
        ["declares a page that is missing"] = () => PdfBuilder.RepeatedPageTree(1, 1, declared: 2),
        ["declares no pages"] = () => PdfBuilder.RepeatedPageTree(1, 1, declared: 0),
        ["declares more pages than objects"] = () => PdfBuilder.RepeatedPageTree(60, 1),
        ["a loop"] = PdfBuilder.CyclicPageTree,
        ["deep"] = () => PdfBuilder.DeeplyNested(200_000),
        ["a bomb"] = () => PdfBuilder.DecompressionBomb(300L << 20),
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static TheoryData<string> InvalidFileNames => new(s_invalidFiles.Keys);

    public static TheoryData<string, byte[], int> PrintableFiles =>
        new()
        {
            { "an unused unreadable object", PdfBuilder.WithUnreadableObject(), 1 },
            { "unreadable metadata", PdfBuilder.WithUnreadableObject(trailer: "/Info 6 0 R"), 1 },
            {
                "unreadable link targets",
                PdfBuilder.WithUnreadableObject(catalog: "/Names << /Dests << /Names [(a)] >> >>"),
                1
            },
            { "an empty first page", PdfBuilder.WithEmptyFirstPage(), 2 },
            { "a wrong checksum", PdfBuilder.WithWrongChecksum(), 1 },
            { "encrypted without a password", PdfBuilder.Encrypted(password: ""), 1 },
            { "updated", PdfBuilder.IncrementallyUpdated(), 1 },
            { "no end-of-file marker", PdfBuilder.WithPageCount(2)[..^6], 2 },
            { "padded", [.. PdfBuilder.WithPageCount(2), .. new byte[5_000], .. "<p>1 0 objects</p>"u8], 2 },
        };

    public static TheoryData<byte[]> TruncatedFiles =>
        new(
            PdfBuilder.WithPageCount(3)[..200],
            PdfBuilder.LargerThan(5_000)[..2_500],
            PdfBuilder.IncrementallyUpdated()[..^2_000],
            [.. PdfBuilder.IncrementallyUpdated()[..^2_000], .. new byte[2_000]]
        );

    [Theory]
    [MemberData(nameof(PrintableFiles))]
    public async Task Upload_UnusualButReadablePdf_IsAcceptedWithTheCorrectPageCount(
        string what,
        byte[] content,
        int pages
    )
    {
        using var last = await api.UploadAsync(await api.RegisterFileAsync(new { pages = $"{pages}" }), content);
        using var beyond = await api.UploadAsync(await api.RegisterFileAsync(new { pages = $"{pages + 1}" }), content);

        Assert.True(last.IsSuccessStatusCode, what);
        Assert.Equal(HttpStatusCode.RequestedRangeNotSatisfiable, beyond.StatusCode);
    }

    [Theory]
    [MemberData(nameof(TruncatedFiles))]
    public async Task Upload_TruncatedPdf_IsRejectedAsTruncated(byte[] content)
    {
        using var refused = await api.UploadAsync(await api.RegisterFileAsync(), content);

        await PrintApi.AssertErrorAsync(
            refused,
            HttpStatusCode.UnsupportedMediaType,
            "File is corrupted: its end is missing, download it again"
        );
    }

    [Fact]
    public async Task Upload_PdfThatNeedsAPassword_IsRejectedAsPasswordProtected()
    {
        using var refused = await api.UploadAsync(await api.RegisterFileAsync(), PdfBuilder.Encrypted());

        await PrintApi.AssertErrorAsync(
            refused,
            HttpStatusCode.UnsupportedMediaType,
            "The file is password-protected. Save a copy without a password and try again."
        );
    }

    [Theory]
    [InlineData("locked.docx")]
    [InlineData("locked.doc")]
    [InlineData("locked.xls")]
    [InlineData("locked.odt")]
    public async Task Upload_OfficeFileThatNeedsAPassword_IsRejectedAsPasswordProtected(string name)
    {
        var pin = await api.RegisterFileAsync(filename: name);
        using var content = new ByteArrayContent(SampleFiles.Read(name));

        using var refused = await api.AnonymousClient.PutAsync(
            $"/api/print/files/{pin}/document".ToUri(),
            content,
            Cancellation
        );

        await refused.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "file_password_protected");
    }

    [Fact]
    public async Task PutDocument_AfterAnUpload_IsAConflict()
    {
        var pin = await api.NewFileAsync();

        using var refused = await api.PutDocumentAsync(pin, PdfBuilder.WithPageCount(1), Cancellation);

        await refused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "file_uploaded");
    }

    [Fact]
    public async Task PutDocument_WithoutContent_ReportsAnErrorForTheBody()
    {
        using var refused = await api.PutDocumentAsync(await api.RegisterFileAsync(), [], Cancellation);

        var problem = await refused.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "file_missing");
        Assert.NotNull(problem["errors"]!["$"]);
    }

    [Theory]
    [MemberData(nameof(InvalidFileNames))]
    public async Task Upload_InvalidPdf_IsRejectedAndThePinStaysUsable(string what)
    {
        var content = s_invalidFiles[what]();
        Assert.True(content.Length < 1_000_000, what);
        var pin = await api.RegisterFileAsync();

        using var refused = await api.UploadAsync(pin, content);
        await PrintApi.AssertErrorAsync(refused, HttpStatusCode.UnsupportedMediaType, "File is corrupted");

        using var accepted = await api.UploadAsync(pin, PdfBuilder.WithPageCount(1));
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
    }

    [Fact]
    public async Task Upload_TooLargeOrWithTheWrongContentType_IsRefused()
    {
        var pin = await api.RegisterFileAsync();

        using var pages = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2_000));
        using var bytes = await api.UploadAsync(pin, PdfBuilder.LargerThan(1_000_001));
        using var manyBytes = await api.UploadAsync(pin, PdfBuilder.LargerThan(20_000_000));
        using var type = await api.UploadAsync(pin, PdfBuilder.WithPageCount(1), "image/png");

        await PrintApi.AssertErrorAsync(
            pages,
            HttpStatusCode.RequestEntityTooLarge,
            "Content too large, count of page: 50 is allowed"
        );
        await PrintApi.AssertErrorAsync(
            bytes,
            HttpStatusCode.RequestEntityTooLarge,
            "Content too large, 1000000 bytes allowed"
        );
        await PrintApi.AssertErrorAsync(
            manyBytes,
            HttpStatusCode.RequestEntityTooLarge,
            "Content too large, 1000000 bytes allowed"
        );
        await PrintApi.AssertErrorAsync(
            type,
            HttpStatusCode.UnsupportedMediaType,
            "Only application/pdf files allowed, but image/png was recieved"
        );
        using var accepted = await api.UploadAsync(pin, PdfBuilder.WithPageCount(1), "Application/PDF; name=x");
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
    }

    [Theory]
    [InlineData("application/pdf", false)]
    [InlineData("application/octet-stream", true)]
    [InlineData("application/x-www-form-urlencoded", false)]
    [InlineData("application/json", false)]
    [InlineData("not a type", false)]
    [InlineData(null, true)]
    public async Task Upload_RawBody_IsTreatedLikeAMultipartFile(string? type, bool isChunked)
    {
        var pin = await api.RegisterFileAsync();
        var pdf = PdfBuilder.WithPageCount(2);

        using var large = await PostAsync(PdfBuilder.LargerThan(1_000_001));
        using var photo = await PostAsync(SampleFiles.Read("photo.jpg"));
        using var accepted = await PostAsync(pdf);
        using var again = await PostAsync(pdf);

        await PrintApi.AssertErrorAsync(
            large,
            HttpStatusCode.RequestEntityTooLarge,
            "Content too large, 1000000 bytes allowed"
        );
        await PrintApi.AssertErrorAsync(photo, HttpStatusCode.UnsupportedMediaType, "File is corrupted");
        Assert.Equal(pin, (string?)(await accepted.ReadJsonAsync())["pin"]);
        await PrintApi.AssertErrorAsync(again, HttpStatusCode.UnsupportedMediaType);
        Assert.Equal(pdf, (await api.DownloadFileAsync(pin)).Content);

        async Task<HttpResponseMessage> PostAsync(byte[] content)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, $"/print/file/{pin}");
            request.Headers.TransferEncodingChunked = isChunked;
            request.Content = new ByteArrayContent(content);
            if (type is not null)
            {
                request.Content.Headers.TryAddWithoutValidation("Content-Type", type);
            }

            return await api.AnonymousClient.SendAsync(request, Cancellation);
        }
    }

    [Fact]
    public async Task Upload_PhotoOnThePdfOnlyRoute_IsRejected()
    {
        using var response = await api.UploadAsync(await api.RegisterFileAsync(), SampleFiles.Read("photo.jpg"));

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.UnsupportedMediaType, "File is corrupted");
    }

    [Fact]
    public async Task Upload_AnUnknownPin_IsNotFound()
    {
        using var response = await api.UploadAsync("NOSUCH", PdfBuilder.WithPageCount(1));

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.NotFound, "Pin NOSUCH not found");
    }

    [Theory]
    [InlineData(
        "multipart/form-data; boundary=x",
        "--x\r\nContent-Disposition: form-data; name=\"other\"\r\n\r\n1\r\n--x--\r\n"
    )]
    [InlineData("multipart/form-data; boundary=x", "--x--\r\n")]
    [InlineData("multipart/form-data; boundary=x", "")]
    [InlineData("multipart/form-data; boundary=x", "no part at all")]
    [InlineData(
        "multipart/form-data; boundary=x",
        "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n"
            + "Content-Type: application/pdf\r\n\r\n%PDF-1.4 and no end"
    )]
    [InlineData("multipart/form-data; boundary=x", "--x\r\nContent-Dispo")]
    [InlineData("multipart/form-data", "--x--\r\n")]
    [InlineData("application/pdf", "")]
    public async Task Upload_WithoutACompleteFile_ReportsNoFileReceived(string type, string body)
    {
        var pin = await api.RegisterFileAsync();
        using var content = new ByteArrayContent(Encoding.Latin1.GetBytes(body))
        {
            Headers = { ContentType = MediaTypeHeaderValue.Parse(type) },
        };

        using var response = await api.AnonymousClient.PostAsync($"/print/file/{pin}".ToUri(), content, Cancellation);

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.BadRequest, "No file was recieved");
    }

    [Fact]
    public async Task Upload_TwoFiles_IsRefused()
    {
        var pin = await api.RegisterFileAsync();
        using var first = new ByteArrayContent(PdfBuilder.WithPageCount(1))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var second = new ByteArrayContent(PdfBuilder.WithPageCount(2))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { first, "file", "1.pdf" }, { second, "file", "2.pdf" } };

        using var response = await api.AnonymousClient.PostAsync($"/print/file/{pin}".ToUri(), body, Cancellation);

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.BadRequest, "Send one file.");
    }

    [Fact]
    public async Task Upload_Concurrently_AcceptsOnlyOne()
    {
        var pin = await api.RegisterFileAsync();

        var responses = await Task.WhenAll(
            Enumerable.Range(1, 4).Select(pages => api.UploadAsync(pin, PdfBuilder.WithPageCount(pages)))
        );

        Assert.Single(responses, response => response.StatusCode == HttpStatusCode.OK);
        Assert.All(responses.Where(response => response.StatusCode != HttpStatusCode.OK), response =>
            Assert.Equal(HttpStatusCode.UnsupportedMediaType, response.StatusCode)
        );
        Array.ForEach(responses, response => response.Dispose());
    }

    [Fact]
    public async Task Upload_Interrupted_LeavesNoTemporaryFile()
    {
        var pin = await api.RegisterFileAsync();
        using (var socket = new TcpClient())
        {
            await socket.ConnectAsync(api.BaseAddress.Host, api.BaseAddress.Port, Cancellation);
            var head =
                $"POST /print/file/{pin} HTTP/1.1\r\nHost: x\r\n"
                + "Content-Type: multipart/form-data; boundary=x\r\nContent-Length: 900000\r\n\r\n"
                + "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n"
                + "Content-Type: application/pdf\r\n\r\n%PDF-1.4";
            await socket.GetStream().WriteAsync(Encoding.Latin1.GetBytes(head), Cancellation);
            await socket.GetStream().WriteAsync(new byte[200_000], Cancellation);
            await Eventually.TrueAsync(() => Directory.GetFiles(api.SpoolFolderPath).Length == 1);
        }

        await Eventually.TrueAsync(() => Directory.GetFiles(api.SpoolFolderPath).Length == 0);
        using var accepted = await api.UploadAsync(pin, PdfBuilder.WithPageCount(1));
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
    }
}
