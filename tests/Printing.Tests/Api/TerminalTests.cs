using System.Net.WebSockets;
using Microsoft.Extensions.Hosting;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests terminals that connect over a plain WebSocket.</summary>
[Collection(PrintCollection.Name)]
public sealed class TerminalTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("")]
    [InlineData("token ")]
    [InlineData("Bearer ")]
    public async Task Job_ForTheDisplayedQrToken_IsPrintedOnce(string scheme)
    {
        var (id, token) = await api.NewTerminalAsync();
        var pins = new[] { await api.NewFileAsync(new { copies = 2 }), await api.NewFileAsync(pages: 3) };
        string shown;
        await using (var terminal = await ConnectAsync(scheme + token))
        {
            shown = await ReadQrTokenAsync(terminal);
            using (var printed = await api.PrintAsync(shown, pins[0], pins[1].ToLowerInvariant(), pins[0]))
            {
                Assert.Equal("""{"status":"ok"}""", await printed.Content.ReadAsStringAsync(Cancellation));
            }

            var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
            Assert.NotEqual(shown, (string)job["qr_token"]!);
            Assert.Null(job["id"]);
            Assert.Equal(
                """{"pages":"1-2","copies":2,"two_sided":false}""",
                job["files"]![0]!["options"]!.ToJsonString()
            );
            Assert.Equal(
                [PdfBuilder.WithPageCount(2), PdfBuilder.WithPageCount(3)],
                await terminal.DownloadFilesAsync(job, Cancellation)
            );
            using var again = await api.PrintAsync(shown, pins[0]);
            await PrintApi.AssertErrorAsync(again, HttpStatusCode.BadRequest, "Terminal not found by QR");
        }

        await AssertNothingPendingAsync(id, token);
        var seen = await api.GetTerminalAsync(id);
        Assert.Equal((2, 7), ((int)seen["jobs"]![0]!["files"]!, (int)seen["jobs"]![0]!["sheets"]!));
        Assert.Equal("taken", (string)seen["jobs"]![0]!["state"]!);
    }

    [Fact]
    public async Task JobOrCommand_ArrivesInTheSameFrameAsTheNewQrToken()
    {
        var (_, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var terminal = await ConnectAsync(token);
        List<string> codes = [await ReadQrTokenAsync(terminal)];
        for (var i = 0; i < 10; i++)
        {
            using var printed = await api.PrintAsync(codes[^1], pin);
            await ReadCodesUntilAsync("files");
            await SendCommandAsync("update", token);
            await ReadCodesUntilAsync("manual_update");
        }

        // The terminal gets one QR token on connecting, and a new one with each job and each command.
        Assert.Equal(21, codes.Count);
        Assert.Distinct(codes);

        async Task ReadCodesUntilAsync(string member)
        {
            JsonNode frame;
            do
            {
                frame = (await terminal.ReadAsync(Cancellation))!;
                codes.Add((string)frame["qr_token"]!);
            } while (frame[member] is null);
        }
    }

    [Fact]
    public async Task Job_AfterAReconnect_RedeliversOnlyUnfetchedFiles()
    {
        var (id, token) = await api.NewTerminalAsync();
        var (first, second) = (await api.NewFileAsync(), await api.NewFileAsync(pages: 4));
        await using (var terminal = await ConnectAsync(token))
        {
            using var printed = await api.PrintAsync(await ReadQrTokenAsync(terminal), first, second);
            var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
            job["files"]!.AsArray().RemoveAt(1);
            await terminal.DownloadFilesAsync(job, Cancellation);
            terminal.Abort();
        }

        await api.WaitForDisconnectAsync(id);
        await using var later = await ConnectAsync(token);
        var rest = await later.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Single(rest["files"]!.AsArray());
        Assert.Equal([PdfBuilder.WithPageCount(4)], await later.DownloadFilesAsync(rest, Cancellation));
    }

    [Fact]
    public async Task Download_OfAFileThatIsBeingDeleted_DoesNotComplete()
    {
        var (id, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var terminal = await ConnectAsync(token);
        using var printed = await api.PrintAsync(await ReadQrTokenAsync(terminal), pin);
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        var grains = api.Server.Services.GetRequiredService<IGrainFactory>();
        var file = await grains.GetPrintFileGrain(pin).GetAsync();

        // This is the first step of a deletion. The content can still be read, as it can through an open stream.
        await grains.GetTerminalGrain(id).WithdrawFileAsync(file!.Id);

        await Assert.ThrowsAsync<HttpRequestException>(() => terminal.DownloadFilesAsync(job, Cancellation));
    }

    [Fact]
    public async Task Job_WhoseFileWasOnlyRequestedWithHead_IsRedelivered()
    {
        var (id, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using (var terminal = await ConnectAsync(token))
        {
            using var printed = await api.PrintAsync(await ReadQrTokenAsync(terminal), pin);
            var name = (string)
                (await terminal.ReadUntilMessageWithAsync("files", Cancellation))["files"]![0]!["filename"]!;
            using var headRequest = new HttpRequestMessage(HttpMethod.Head, $"/print/static/{name}".ToUri())
            {
                Headers = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
            };
            using var headers = await api.AnonymousClient.SendAsync(headRequest, Cancellation);
            Assert.Equal(
                (HttpStatusCode.OK, PdfBuilder.WithPageCount(2).Length),
                (headers.StatusCode, (int)headers.Content.Headers.ContentLength!)
            );
            terminal.Abort();
        }

        await api.WaitForDisconnectAsync(id);
        await using var later = await ConnectAsync(token);
        var job = await later.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Equal([PdfBuilder.WithPageCount(2)], await later.DownloadFilesAsync(job, Cancellation));
    }

    [Fact]
    public async Task QrToken_CurrentOrPrevious_IsAccepted()
    {
        var (_, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var terminal = await ConnectAsync(token);
        var before = await ReadQrTokenAsync(terminal);
        var current = await RotateQrTokenAsync(terminal);

        using var good = await api.PrintAsync(current, pin);
        Assert.Equal(HttpStatusCode.OK, good.StatusCode);
        Assert.NotEqual(before, current);

        // The print job came with a new QR token. Rotate once more, and check that this token is still accepted.
        var next = (string)(await terminal.ReadUntilMessageWithAsync("files", Cancellation))["qr_token"]!;
        var after = await RotateQrTokenAsync(terminal);
        using var one = await api.PrintAsync(next, pin);
        using var other = await api.PrintAsync(after, pin);
        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.OK], new[] { one.StatusCode, other.StatusCode });
        await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        await terminal.ReadUntilMessageWithAsync("files", Cancellation);
    }

    [Fact]
    public async Task Print_AcceptsABareQrToken_AQrUrl_OrAClaimToken()
    {
        var (_, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var terminal = await ConnectAsync(token);
        var shown = await ReadQrTokenAsync(terminal);
        Assert.Equal($"{api.BaseAddress}print#qr=", shown[..^6]);
        foreach (var prefix in (string[])["", "https://print.example/print#qr="])
        {
            using var printed = await api.PrintAsync(prefix + shown[^6..], pin);
            Assert.Equal(HttpStatusCode.OK, printed.StatusCode);
            shown = (string)(await terminal.ReadUntilMessageWithAsync("files", Cancellation))["qr_token"]!;
        }

        using var claimed = await api.AnonymousClient.PostAsJsonAsync(
            "/api/print/claims".ToUri(),
            new { qrToken = shown },
            Cancellation
        );
        var claim = await claimed.ReadJsonAsync();
        Assert.Equal(("Corridor", 600), ((string)claim["terminalName"]!, (int)claim["expiresIn"]!));
        using var byCode = await api.PrintAsync(shown, pin);
        using var byClaim = await api.PrintAsync((string)claim["claim"]!, pin);
        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.OK), (byCode.StatusCode, byClaim.StatusCode));
    }

    [Fact]
    public async Task Print_InvalidRequest_IsRejectedWithoutConsumingTheQrToken()
    {
        var (_, token) = await api.NewTerminalAsync();
        var (pin, empty) = (await api.NewFileAsync(), await api.RegisterFileAsync());
        await using var terminal = await ConnectAsync(token);
        var shown = await ReadQrTokenAsync(terminal);

        using var unknown = await api.PrintAsync("NOSUCH", pin);
        using var missing = await api.PrintAsync(shown, pin, "NOSUCH", "NORTHIS");
        using var absent = await api.PrintAsync(shown, pin, empty);
        using var none = await api.PrintAsync(shown);
        using var eleven = await api.PrintAsync(shown, [.. Enumerable.Range(0, 11).Select(i => $"PIN{i}")]);
        using var good = await api.PrintAsync(shown, pin);

        await PrintApi.AssertErrorAsync(unknown, HttpStatusCode.BadRequest, "Terminal not found by QR");
        await PrintApi.AssertErrorAsync(missing, HttpStatusCode.NotFound, "2 file(s) not found");
        await PrintApi.AssertErrorAsync(absent, HttpStatusCode.UnsupportedMediaType, "File has not been uploaded yet");
        await PrintApi.AssertValidationErrorAsync(none, "body.files");
        await PrintApi.AssertValidationErrorAsync(eleven, "body.files");
        Assert.Equal(HttpStatusCode.OK, good.StatusCode);
    }

    [Fact]
    public async Task Connect_WithoutTheScopeOrAToken_ReceivesAnErrorAndIsClosed()
    {
        using var created = await api.AdminClient.PostAsJsonAsync(
            "/api/tokens".ToUri(),
            new { name = "other", scopes = new[] { "print.file.send" } },
            Cancellation
        );
        foreach (
            var (token, error) in ((string?, string)[])
                [
                    (null, "Not authenticated"),
                    ("act_unknown", "Not authenticated"),
                    ((string)(await created.ReadJsonAsync())["token"]!, "Unauthorized"),
                ]
        )
        {
            await using var terminal = await ConnectAsync(token);
            Assert.Equal($$"""{"error":"{{error}}"}""", (await terminal.ReadAsync(Cancellation))!.ToJsonString());
            Assert.Null(await terminal.ReadAsync(Cancellation));
            Assert.True(terminal.IsClosedNormally);
        }
    }

    [Fact]
    public async Task Connect_WhileAnotherConnectionIsAlive_IsRejected()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var first = await ConnectAsync(token);
        await ReadQrTokenAsync(first);
        var reading = first.ReadUntilMessageWithAsync("reboot", Cancellation);

        await using var second = await ConnectAsync(token);
        await api.WaitForPingResponseAsync(id);
        await api.TimeOutPingAsync();

        Assert.Equal("""{"error":"Token already used"}""", (await second.ReadAsync(Cancellation))!.ToJsonString());
        Assert.Null(await second.ReadAsync(Cancellation));

        using var rebooted = await api.AdminClient.PostAsJsonAsync(
            $"/api/print/terminals/{id}/commands".ToUri(),
            new { command = "reboot" },
            Cancellation
        );
        Assert.True((bool)(await reading)["reboot"]!);
        Assert.True((bool)(await api.GetTerminalAsync(id))["connected"]!);
    }

    [Fact]
    public async Task Connect_WhenTheOldConnectionIsUnresponsive_ReplacesItAndReceivesItsJobs()
    {
        var (_, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var silent = await ConnectAsync(token);
        using var printed = await api.PrintAsync(await ReadQrTokenAsync(silent), pin);

        // The test has stopped reading from the first connection, so that connection does not answer pings.
        await using var next = await ConnectAsync(token);
        await api.TimeOutPingAsync();

        var job = await next.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Single(await next.DownloadFilesAsync(job, Cancellation));
    }

    [Fact]
    public async Task Commands_AreQueuedWhileOffline_AndDeliveredOnceInOrder()
    {
        var (id, token) = await api.NewTerminalAsync();
        await SendCommandAsync("update", token);
        await SendCommandAsync("reboot", token);
        await using (var terminal = await ConnectAsync(token))
        {
            Assert.True(
                (bool)(await terminal.ReadUntilMessageWithAsync("manual_update", Cancellation))["manual_update"]!
            );
            var reboot = await terminal.ReadUntilMessageWithAsync("reboot", Cancellation);
            Assert.NotNull(reboot["qr_token"]);
            await RotateQrTokenAsync(terminal);
        }

        await AssertNothingPendingAsync(id, token);
        using var unknown = await api.AdminClient.PostAsJsonAsync(
            "/admin/reboot".ToUri(),
            new { terminal_token = "act_nobody" },
            Cancellation
        );
        await PrintApi.AssertErrorAsync(unknown, HttpStatusCode.BadRequest, "Terminal not found by token");
        using var stranger = await api.AnonymousClient.PostAsJsonAsync(
            "/print/admin/update".ToUri(),
            new { terminal_token = token },
            Cancellation
        );
        await PrintApi.AssertErrorAsync(stranger, HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task AcknowledgedJob_IsNotSentAgainAfterAReconnect()
    {
        var (id, token) = await api.NewTerminalAsync();
        var (first, second) = (await api.NewFileAsync(), await api.NewFileAsync());
        string taken,
            other;
        await using (var terminal = await ConnectAsync(token))
        {
            await terminal.SendAsync("""{"hello":{"ack":true,"progress":true}}""", Cancellation);
            await api.WaitForHelloMessageAsync(id);
            using var one = await api.PrintAsync(await ReadQrTokenAsync(terminal), first);
            var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
            taken = (string)job["id"]!;
            using var two = await api.PrintAsync((string)job["qr_token"]!, second);
            other = GetFileName(await terminal.ReadUntilMessageWithAsync("id", Cancellation));
            await terminal.SendAsync($$"""{"ack":"{{taken}}"}""", Cancellation);
            await terminal.SendAsync(
                $$"""{"id":"{{taken}}","state":"stopped","sheet":1,"of":2,"reason":"paper-out"}""",
                Cancellation
            );
            await Eventually.TrueAsync(async () => (string?)(await FindJobAsync(id, taken))?["reason"] == "paper-out");
            terminal.Abort();
        }

        await api.WaitForDisconnectAsync(id);
        Assert.Equal("unknown", (string?)(await FindJobAsync(id, taken))?["state"]);
        await using var later = await ConnectAsync(token);
        await later.SendAsync("""{"hello":{"ack":true}}""", Cancellation);
        Assert.Equal(other, GetFileName(await later.ReadUntilMessageWithAsync("files", Cancellation)));

        // The terminal reports that it printed the first job while it was disconnected.
        await later.SendAsync($$"""{"id":"{{taken}}","state":"done"}""", Cancellation);
        await Eventually.TrueAsync(async () => (string?)(await FindJobAsync(id, taken))?["state"] == "done");
    }

    [Fact]
    public async Task Job_SentBeforeTheHelloMessage_CountsAsAcknowledgedOnceDownloaded()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using (var terminal = await ConnectAsync(token))
        {
            using var early = await api.PrintAsync(await ReadQrTokenAsync(terminal), await api.NewFileAsync());
            var plain = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
            var earlyId = (string)(await api.GetTerminalAsync(id))["jobs"]![0]!["id"]!;
            await terminal.SendAsync("""{"hello":{"ack":true}}""", Cancellation);
            using var late = await api.PrintAsync((string)plain["qr_token"]!, await api.NewFileAsync());
            var lateId = (string)(await api.GetTerminalAsync(id))["jobs"]![0]!["id"]!;
            await terminal.SendAsync($$"""{"ack":"{{lateId}}"}""", Cancellation);
            await Eventually.TrueAsync(async () => (string?)(await FindJobAsync(id, lateId))?["state"] == "taken");

            await terminal.DownloadFilesAsync(plain, Cancellation);

            await Eventually.TrueAsync(async () => (string?)(await FindJobAsync(id, earlyId))?["state"] == "taken");
        }

        await AssertNothingPendingAsync(id, token);
    }

    [Theory]
    [InlineData("garbage")]
    [InlineData("[]")]
    [InlineData("""{"ack":7}""")]
    [InlineData("""{"id":"x","state":"done"}""")]
    [InlineData("""{"hello":true}""")]
    public async Task Terminal_ThatSendsAnUnknownMessage_StaysConnected(string text)
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var terminal = await ConnectAsync(token);
        await ReadQrTokenAsync(terminal);

        await terminal.SendAsync(text, Cancellation);

        // Messages are handled in order. Once the API has handled this hello, it has also handled the unknown message.
        await terminal.SendAsync("""{"hello":{"ack":true}}""", Cancellation);
        await api.WaitForHelloMessageAsync(id);
        await RotateQrTokenAsync(terminal);
    }

    [Fact]
    public async Task Terminal_ThatSendsAnOversizedMessage_IsDisconnected()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var terminal = await ConnectAsync(token);
        await ReadQrTokenAsync(terminal);

        await terminal.SendAsync(new string('x', 100_000), Cancellation);

        await Eventually.TrueAsync(async () =>
        {
            try
            {
                return await terminal.ReadAsync(Cancellation) is null;
            }
            catch (System.Net.WebSockets.WebSocketException)
            {
                return true;
            }
        });
    }

    [Fact]
    public async Task PinLookup_CountsAsAPrintOnlyAtATerminal_AndOnlyOnce()
    {
        var (id, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        await using var terminal = await ConnectAsync(token);
        using var bot = await api.AnonymousClient.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
        using var typed = await api.GetAsTerminalAsync(token, $"/print/file/{pin.ToLowerInvariant()}");
        using var retried = await terminal.SubmitPinAsync(pin, Cancellation);

        // A terminal receives an explicit page range, so that it cannot print more pages than the member is charged
        // for.
        var expected = (await bot.Content.ReadAsStringAsync(Cancellation)).Replace(
            "\"pages\":\"\"",
            "\"pages\":\"1-2\"",
            StringComparison.Ordinal
        );
        Assert.Equal(expected, await typed.Content.ReadAsStringAsync(Cancellation));
        Assert.Equal(expected, await retried.Content.ReadAsStringAsync(Cancellation));
        var statistics = (
            await api.AdminClient.GetFromJsonAsync<JsonNode>("/api/print/statistics?by=terminal", Cancellation)
        )!;
        var row = Assert.Single(statistics["rows"]!.AsArray(), part => (string?)part!["key"] == id)!;
        Assert.Equal((1, 2), ((int)row["prints"]!, (int)row["sheets"]!));
    }

    [Fact]
    public async Task TerminalSocketRoute_OverPlainHttp_ReturnsUpgradeRequired()
    {
        using var response = await api.AnonymousClient.GetAsync("/print/qr".ToUri(), Cancellation);

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.UpgradeRequired);
    }

    [Fact]
    public async Task Connection_WhenShutdownBegins_IsDroppedWithoutAnErrorMessage()
    {
        await using var stopping = await PrintApi.StartAsync();
        var (id, token) = await stopping.NewTerminalAsync();
        await using var terminal = await WindowsTerminal.ConnectAsync(stopping.BaseAddress, token, Cancellation);
        await ReadQrTokenAsync(terminal);

        // This only announces the shutdown. Kestrel keeps running until the API is disposed.
        stopping.Server.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();

        // print-winapp reconnects after a dropped connection, but exits after an error message.
        await Assert.ThrowsAsync<WebSocketException>(() => terminal.ReadAsync(Cancellation));
        await stopping.WaitForDisconnectAsync(id);
    }

    private static async Task<string> ReadQrTokenAsync(WindowsTerminal terminal) =>
        (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;

    private static async Task<string> ReadFrameWithOnlyAQrTokenAsync(WindowsTerminal terminal)
    {
        var frame = (await terminal.ReadAsync(Cancellation))!.AsObject();
        Assert.Equal(["qr_token"], frame.Select(member => member.Key));
        return (string)frame["qr_token"]!;
    }

    private static string GetFileName(JsonNode job) => (string)job["files"]![0]!["filename"]!;

    /// <summary>Rotates the QR token and returns the new one. Asserts that no job or command arrives first.</summary>
    private async Task<string> RotateQrTokenAsync(WindowsTerminal terminal)
    {
        await api.RotateQrTokensAsync();
        return await ReadFrameWithOnlyAQrTokenAsync(terminal);
    }

    /// <summary>Reconnects a terminal and asserts that it receives only QR tokens, and no job or command.</summary>
    private async Task AssertNothingPendingAsync(string id, string token)
    {
        await api.WaitForDisconnectAsync(id);
        await using var terminal = await ConnectAsync(token);
        await ReadFrameWithOnlyAQrTokenAsync(terminal);
        await RotateQrTokenAsync(terminal);
    }

    private Task<WindowsTerminal> ConnectAsync(string? token) =>
        WindowsTerminal.ConnectAsync(api.BaseAddress, token, Cancellation);

    private async Task SendCommandAsync(string command, string token)
    {
        using var response = await api.AdminClient.PostAsJsonAsync(
            $"/admin/{command}".ToUri(),
            new { terminal_token = token },
            Cancellation
        );
        Assert.Equal("""{"status":"ok"}""", await response.Content.ReadAsStringAsync(Cancellation));
    }

    private async Task<JsonNode?> FindJobAsync(string terminal, string job) =>
        (await api.GetTerminalAsync(terminal))["jobs"]!
            .AsArray()
            .FirstOrDefault(known => Guid.Parse((string)known!["id"]!) == Guid.Parse(job));
}
