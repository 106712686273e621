using System.Net.Sockets;
using Actors.Api.Printing;

namespace Actors.Api.Tests.Printing;

/// <summary>Documents count against the quotas while they arrive, and work on them stops with their client.</summary>
public sealed class UnfinishedUploadTests : IAsyncLifetime
{
    private const int Quota = 3_000_000;
    private const int SentBytes = 2_000_000;

    /// <summary>The server holds the last partial buffer of an unfinished body in memory.</summary>
    private const int StoredBytes = SentBytes - (128 << 10);

    private readonly List<TcpClient> _connections = [];
    private readonly List<Task> _requests = [];
    private ApiProcess _server = null!;
    private HttpClient _client = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _connections.ForEach(connection => connection.Dispose());
        _client.Dispose();
        await _server.DisposeAsync();
    }

    [Theory]
    [InlineData("MemberBytes", "one PIN")]
    [InlineData("MemberBytes", "many PINs")]
    [InlineData("MemberBytes", "deleted PINs")]
    [InlineData("MemberBytes", "printers")]
    [InlineData("AddressBytes", "many PINs")]
    [InlineData("SpoolBytes", "a program")]
    public async Task Uploads_ThatNeverEnd_StayWithinTheQuota(string setting, string target)
    {
        await StartAsync($"--Print:{setting}={Quota}");
        var firstPin = await RegisterAsync();

        for (var i = 0; i < 6; i++)
        {
            var pin = await RegisterAsync();
            await (target switch
            {
                "one PIN" => BeginMultipartAsync(firstPin),
                "printers" => BeginPrintJobAsync(await CreatePrinterAsync()),
                "a program" => BeginChunkedAsync(
                    $"PUT /api/print/files/{pin}/document", [], token: ApiProcess.AdminToken),
                _ => BeginChunkedAsync($"PUT /api/print/files/{pin}/document", []),
            });

            Assert.InRange(SpoolSizes().Sum(), StoredBytes, Quota);
            if (target is "deleted PINs")
            {
                using var deleted = await _client.DeleteAsync($"/print/file/{pin}?surname=Ada&number=7", Cancel);
                deleted.EnsureSuccessStatusCode();
            }
        }

        _connections.ForEach(connection => connection.Dispose());
        await Eventually.TrueAsync(() => SpoolSizes().Count == 0);
    }

    [Fact]
    public async Task Uploads_FromOneAddress_LeaveRoomInTheSpoolForOthers()
    {
        await StartAsync($"--Print:SpoolBytes={4 * Quota}");
        for (var i = 0; i < 7; i++)
        {
            await BeginChunkedAsync($"PUT /api/print/files/{await RegisterAsync()}/document", []);
        }

        using var other = _server.CreateClientFrom("127.0.0.2");
        using var document = new ByteArrayContent(PaddedPdf(SentBytes));
        using var response = await other.PutAsync($"/api/print/files/{await RegisterAsync()}/document", document, Cancel);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Upload_RetriedWhileTheFirstAttemptStillHoldsTheQuota_IsAccepted(bool afterCrash)
    {
        await StartAsync($"--Print:MemberBytes={Quota}");
        var pin = await RegisterAsync();
        await BeginMultipartAsync(pin);
        if (afterCrash)
        {
            await _server.KillAsync();
            await _server.RestartAsync(Cancel, $"--Print:MemberBytes={Quota}");
        }

        using var retried = await PutAsync(pin, PaddedPdf(SentBytes), Cancel);
        using var filled = await PutAsync(await RegisterAsync(), PaddedPdf(Quota - SentBytes), Cancel);
        using var excess = await PutAsync(await RegisterAsync(), PdfBuilder.Pages(1), Cancel);

        Assert.Equal(HttpStatusCode.NoContent, retried.StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, filled.StatusCode);
        await excess.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "files_too_many");
    }

    [Fact]
    public async Task Printer_WhileAnotherPrinterOfTheMemberIsStalled_AcceptsJobs()
    {
        await StartAsync();
        var strangers = await CreatePrinterAsync();
        await BeginPrintJobAsync(strangers);
        await BeginPrintJobAsync(strangers);
        var own = await CreatePrinterAsync();

        using var request = new ByteArrayContent([.. PrintJob(own), .. PdfBuilder.Pages(1)]);
        using var response = await _client.PostAsync(own.AbsolutePath, request, Cancel);

        var answer = await IppMessage.ReadAsync(await response.Content.ReadAsStreamAsync(Cancel), Cancel);
        Assert.Equal((int)PrinterJobState.Completed, answer.Number("job-state"));
    }

    [Fact]
    public async Task Conversion_WhenTheClientLeaves_IsCancelledAndItsFileRemoved()
    {
        using var converter = new TcpListener(IPAddress.Loopback, 0);
        converter.Start();
        await StartAsync($"--Print:Converter={converter.LocalEndpoint}");
        using var leaving = new CancellationTokenSource();
        var upload = PutAsync(await RegisterAsync(), Samples.Read("photo.jpg"), leaving.Token);
        using var conversion = await converter.AcceptConversionAsync();

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => upload);
        // Ends when the server closes the connection.
        await conversion.GetStream().CopyToAsync(Stream.Null, Cancel).WaitAsync(Eventually.Timeout, Cancel);
        await Eventually.TrueAsync(() => SpoolSizes().Count == 0);
    }

    [Fact]
    public async Task Conversion_WhoseResultExceedsTheQuota_IsRefusedBeforeTheResultEnds()
    {
        using var converter = new TcpListener(IPAddress.Loopback, 0);
        converter.Start();
        await StartAsync($"--Print:Converter={converter.LocalEndpoint}", "--Print:MemberBytes=100000");
        var upload = PutAsync(await RegisterAsync(), [0xFF, 0xD8, 0xFF, 0], Cancel);
        using var conversion = await converter.AcceptConversionAsync();

        byte[] unfinished = [.. "9000000\n"u8, .. new byte[131_072]];
        await conversion.GetStream().WriteAsync(unfinished, Cancel);

        using var refused = await upload.WaitAsync(Eventually.Timeout, Cancel);
        await refused.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "files_too_many");
    }

    private static byte[] PaddedPdf(int length)
    {
        var pdf = PdfBuilder.Pages(1);
        Array.Resize(ref pdf, length);
        return pdf;
    }

    private static byte[] PrintJob(Uri printer)
    {
        List<IppValues> attributes =
        [
            new(IppTag.Charset, "attributes-charset", "utf-8"),
            new(IppTag.Language, "attributes-natural-language", "en"),
            new(IppTag.Uri, "printer-uri", printer.ToString()),
        ];
        return new IppMessage(0x0200, (ushort)IppPrinter.Operation.PrintJob, 1, [(IppTag.Operation, attributes)])
            .Write();
    }

    private static async Task SendUntilAnsweredAsync(NetworkStream stream, byte[] request)
    {
        try
        {
            await stream.WriteAsync(request, Cancel);
            await stream.ReadExactlyAsync(new byte[1], Cancel);
        }
        catch (IOException)
        {
            // Closing the connection also ends the request.
        }
    }

    private async Task StartAsync(params string[] settings)
    {
        _server = await ApiProcess.StartAsync(Cancel, settings);
        _client = _server.CreateClient(admin: false);
        using var admin = _server.CreateClient();
        var member = new { surname = "Ada", unionNumber = "7" };
        using var added = await admin.PostAsJsonAsync("/api/print/members", member, Cancel);
        added.EnsureSuccessStatusCode();
    }

    private async Task<string> RegisterAsync()
    {
        var file = new { surname = "Ada", number = "7", filename = "a.pdf" };
        using var registered = await _client.PostAsJsonAsync("/print/file", file, Cancel);
        return (string)(await registered.ReadJsonAsync())["pin"]!;
    }

    private async Task<Uri> CreatePrinterAsync()
    {
        var owner = new { surname = "Ada", number = "7" };
        using var created = await _client.PostAsJsonAsync("/api/print/printers", owner, Cancel);
        var secret = (await created.ReadJsonAsync())["secret"];
        var printer = await _client.GetFromJsonAsync<JsonNode>($"/api/print/printers/{secret}", Cancel);
        return new Uri((string)printer!["address"]!);
    }

    private async Task<HttpResponseMessage> PutAsync(string pin, byte[] document, CancellationToken cancellationToken)
    {
        using var content = new ByteArrayContent(document);
        return await _client.PutAsync($"/api/print/files/{pin}/document", content, cancellationToken);
    }

    private Task BeginMultipartAsync(string pin) => BeginChunkedAsync(
        $"POST /print/file/{pin}",
        [.. "--x\r\nContent-Disposition: form-data; name=\"file\"\r\nContent-Type: application/pdf\r\n\r\n"u8],
        "multipart/form-data; boundary=x");

    private Task BeginPrintJobAsync(Uri printer) =>
        BeginChunkedAsync($"POST {printer.AbsolutePath}", PrintJob(printer));

    /// <summary>Sends a body without its end, and waits until every request has either ended or been stored.</summary>
    private async Task BeginChunkedAsync(
        string route, byte[] prefix, string type = "application/octet-stream", string? token = null)
    {
        var connection = new TcpClient();
        _connections.Add(connection);
        await connection.ConnectAsync(_server.BaseAddress.Host, _server.BaseAddress.Port, Cancel);
        var head = $"{route} HTTP/1.1\r\nHost: localhost\r\nContent-Type: {type}\r\nTransfer-Encoding: chunked\r\n"
            + (token is null ? "\r\n" : $"Authorization: Bearer {token}\r\n\r\n")
            + $"{prefix.Length + SentBytes:x}\r\n";
        byte[] request = [.. Encoding.ASCII.GetBytes(head), .. prefix, .. new byte[SentBytes], .. "\r\n"u8];
        _requests.Add(SendUntilAnsweredAsync(connection.GetStream(), request));
        await Eventually.TrueAsync(() =>
        {
            var open = _requests.Count(sent => !sent.IsCompleted);
            var sizes = SpoolSizes();
            return open > 0 && sizes.Count == open && sizes.TrueForAll(size => size >= StoredBytes);
        });
    }

    private List<long> SpoolSizes() =>
    [
        .. Directory.GetFiles(Path.Combine(_server.DataPath, "files", ".spool"))
            .Select(path => new FileInfo(path))
            .Where(file => file.Exists)
            .Select(file => file.Length),
    ];
}
