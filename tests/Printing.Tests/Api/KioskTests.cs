using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>
/// Tests terminals that connect through the hub. They acknowledge a job before printing it and report its progress.
/// </summary>
[Collection(PrintCollection.Name)]
public sealed class KioskTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pair_WithoutACode_NamesTheField()
    {
        var body = new { code = "", name = "Hall" };

        using var response = await api.AdminClient.PostAsJsonAsync(
            "/api/print/terminals/pair".ToUri(),
            body,
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]!["code"]);
    }

    [Fact]
    public async Task Job_StartedWithAQrToken_ReportsItsProgress_AndCountsOnceInTheStatistics()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync(
            new
            {
                pages = "1,2,1",
                copies = 2,
                two_sided = true,
            }
        );
        using var printed = await api.PrintAsync((string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!, pin);
        Assert.Equal(HttpStatusCode.OK, printed.StatusCode);

        var job = await kiosk.WaitForMessageAsync("Job");
        var file = Assert.Single(job["files"]!.AsArray())!;
        Assert.Equal(
            ("1,2,1", 2, true),
            ((string)file["options"]!["pages"]!, (int)file["options"]!["copies"]!, (bool)file["options"]!["twoSided"]!)
        );
        Assert.Equal("queued", (string)(await GetFileAsync(pin))["job"]!["state"]!);
        Assert.True(await kiosk.AcknowledgeAsync((string)job["id"]!));
        Assert.Equal("taken", (string)(await GetFileAsync(pin))["job"]!["state"]!);
        await kiosk.ReportProgressAsync((string)job["id"]!, "printing", 3, 4);
        await kiosk.ReportProgressAsync((string)job["id"]!, "stopped", 3, 4, "paper-out");
        var stopped = (await GetFileAsync(pin))["job"]!;
        Assert.Equal(
            ("stopped", 3, 4, "paper-out", "Corridor"),
            (
                (string)stopped["state"]!,
                (int)stopped["sheet"]!,
                (int)stopped["of"]!,
                (string)stopped["reason"]!,
                (string)stopped["terminalName"]!
            )
        );
        await kiosk.ReportProgressAsync((string)job["id"]!, "done", 4, 4);
        await kiosk.ReportProgressAsync((string)job["id"]!, "done", 4, 4);

        Assert.Equal("done", (string)(await GetFileAsync(pin))["job"]!["state"]!);
        var sums = await GetStatisticsAsync("terminal");
        var row = sums["rows"]!.AsArray().Single(part => (string)part!["key"]! == id)!;
        Assert.Equal(("Corridor", 1, 4), ((string)row["label"]!, (int)row["prints"]!, (int)row["sheets"]!));
        Assert.Contains(
            $"{PrintFixture.Surname.ToUpperInvariant()} …00",
            (await GetStatisticsAsync("member"))["rows"]!.AsArray().Select(part => (string)part!["label"]!)
        );
    }

    [Fact]
    public async Task Print_ByPinAtAKiosk_QueuesTheJobAtThatKiosk()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync(pages: 3);

        var job = await kiosk.PrintAsync(pin.ToLowerInvariant());

        Assert.Equal((1, 3), ((int)job["files"]!, (int)job["sheets"]!));
        Assert.Equal((string)job["id"]!, (string)(await kiosk.WaitForMessageAsync("Job"))["id"]!);
        var problem = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync("NOSUCH"));
        Assert.StartsWith("files_unknown: ", problem.Message, StringComparison.Ordinal);
        problem = await Assert.ThrowsAsync<HubException>(async () =>
            await kiosk.PrintAsync(await api.RegisterFileAsync())
        );
        Assert.StartsWith("file_absent: ", problem.Message, StringComparison.Ordinal);
        problem = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync("../etc"));
        Assert.StartsWith("files_unknown: ", problem.Message, StringComparison.Ordinal);
        problem = await Assert.ThrowsAsync<HubException>(() => kiosk.SendInvalidProgressAsync());
        Assert.StartsWith("invalid", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Print_WithANullPin_IsRefusedAsInvalid()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);

        var problem = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin: null!));

        Assert.StartsWith("invalid", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reconnect_RedeliversOnlyUnacknowledgedJobs()
    {
        var (id, token) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync();
        string taken,
            left;
        await using (var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token))
        {
            taken = (string)(await kiosk.PrintAsync(pin))["id"]!;
            left = (string)(await kiosk.PrintAsync(await api.NewFileAsync()))["id"]!;
            Assert.True(await kiosk.AcknowledgeAsync(taken));
        }

        await api.WaitForDisconnectAsync(id);
        await using var again = await KioskPage.OpenAsync(api.BaseAddress, token);
        Assert.Equal(left, (string)(await again.WaitForMessageAsync("Job"))["id"]!);
        // The API does not resend the acknowledged job. It waits for the kiosk to report how that job ended.
        await again.ReportProgressAsync(taken, "failed", reason: "reloaded");
        Assert.False(await again.AcknowledgeAsync(taken));
        Assert.True(await again.AcknowledgeAsync(left));
    }

    [Fact]
    public async Task CancelJob_SucceedsOnlyUntilTheKioskAcknowledgesTheJob()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync();
        using var nothing = await api.AnonymousClient.DeleteAsync($"/api/print/files/{pin}/job".ToUri(), Cancellation);
        Assert.Equal("job_unknown", (string)(await nothing.ReadJsonAsync())["code"]!);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        // Wait until the kiosk has received the job. A kiosk is notified of a cancellation only for jobs that it has
        // received.
        await kiosk.WaitForMessageAsync("Job");

        using var cancelled = await api.AnonymousClient.DeleteAsync(
            $"/api/print/files/{pin}/job".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
        Assert.Equal(job, (string)(await kiosk.WaitForMessageAsync("Cancelled"))!);
        Assert.False(await kiosk.AcknowledgeAsync(job));
        Assert.Equal("cancelled", (string)(await GetFileAsync(pin))["job"]!["state"]!);

        var next = (string)(await kiosk.PrintAsync(pin))["id"]!;
        Assert.True(await kiosk.AcknowledgeAsync(next));
        using var late = await api.AnonymousClient.DeleteAsync($"/api/print/files/{pin}/job".ToUri(), Cancellation);
        Assert.Equal(
            (HttpStatusCode.Conflict, "job_taken"),
            (late.StatusCode, (string)(await late.ReadJsonAsync())["code"]!)
        );
    }

    [Fact]
    public async Task Print_OfAPinThatIsWaitingOrJammed_IsRefusedUntilTheJobEnds()
    {
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var pin = await api.NewFileAsync();
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;

        var waiting = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin));
        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "stopped", reason: "paper-jam");
        var jammed = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin));
        await kiosk.ReportProgressAsync(job, "done");

        Assert.StartsWith("file_queued: ", waiting.Message, StringComparison.Ordinal);
        Assert.StartsWith("file_queued: ", jammed.Message, StringComparison.Ordinal);
        Assert.NotEqual(job, (string)(await kiosk.PrintAsync(pin))["id"]!);
    }

    [Fact]
    public async Task Delete_AQueuedFile_CancelsItsJob()
    {
        var (_, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync();
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        // Wait until the kiosk has received the job. A kiosk is notified of a cancellation only for jobs that it has
        // received.
        await kiosk.WaitForMessageAsync("Job");

        using var deleted = await api.AnonymousClient.DeleteAsync(
            $"/print/file/{pin}?surname={PrintFixture.Surname}&number={PrintFixture.UnionNumber}".ToUri(),
            Cancellation
        );

        Assert.Equal(HttpStatusCode.OK, deleted.StatusCode);
        Assert.Equal(job, (string)(await kiosk.WaitForMessageAsync("Cancelled"))!);
        Assert.False(await kiosk.AcknowledgeAsync(job));
    }

    [Fact]
    public async Task Command_IsRedeliveredUntilAcknowledged()
    {
        var (id, token) = await api.NewTerminalAsync();
        using var sent = await api.AdminClient.PostAsJsonAsync(
            $"/api/print/terminals/{id}/commands".ToUri(),
            new { command = "reboot" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, sent.StatusCode);

        await using (var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token))
        {
            Assert.Equal("reboot", (string)(await kiosk.WaitForMessageAsync("Command"))["command"]!);
        }

        await api.WaitForDisconnectAsync(id);
        await using var again = await KioskPage.OpenAsync(api.BaseAddress, token);
        Assert.True(await again.AcknowledgeAsync((string)(await again.WaitForMessageAsync("Command"))["id"]!));
        Assert.Equal(0, (int)(await api.GetTerminalAsync(id))["waiting"]!);
    }

    [Fact]
    public async Task Connect_WhileAnotherConnectionIsAlive_IsRejected()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        await kiosk.WaitForMessageAsync("Token");

        await using var other = await KioskPage.OpenAsync(api.BaseAddress, token);
        await api.WaitForPingResponseAsync(id);
        await api.TimeOutPingAsync();

        Assert.StartsWith("token_used: ", await other.WaitForCloseAsync(), StringComparison.Ordinal);
        await api.RotateQrTokensAsync();
        await kiosk.WaitForMessageAsync("Token");
    }

    [Theory]
    [InlineData("nonsense", HttpStatusCode.Unauthorized)]
    [InlineData("", HttpStatusCode.Unauthorized)]
    public async Task Connect_WithAnInvalidToken_IsRejected(string token, HttpStatusCode expected)
    {
        using var response = await api.AnonymousClient.GetAsync(
            $"/hubs/terminals?access_token={token}".ToUri(),
            Cancellation
        );
        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task Pairing_ConfirmedByStaff_ReturnsTheTerminalTokenOnlyOnce()
    {
        using var opened = await api.AnonymousClient.PostAsync(
            "/api/print/pairings".ToUri(),
            content: null,
            Cancellation
        );
        var pairing = await opened.ReadJsonAsync();
        var claim = $"/api/print/pairings/{(string)pairing["id"]!}".ToUri();
        Assert.Equal(
            "waiting",
            (string)(await api.AnonymousClient.GetFromJsonAsync<JsonNode>(claim, Cancellation))!["state"]!
        );

        using var anonymous = await api.AnonymousClient.PostAsJsonAsync(
            "/api/print/terminals/pair".ToUri(),
            new { code = pairing["code"], name = "Hall" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.Unauthorized, anonymous.StatusCode);
        using var confirmed = await api.AdminClient.PostAsJsonAsync(
            "/api/print/terminals/pair".ToUri(),
            new { code = ((string)pairing["code"]!).ToLowerInvariant(), name = "Hall" },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, confirmed.StatusCode);
        var given = await api.AnonymousClient.GetFromJsonAsync<JsonNode>(claim, Cancellation);

        Assert.Equal("Hall", (string)given!["name"]!);
        using var me = new HttpRequestMessage(HttpMethod.Get, "/auth/me".ToUri())
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", (string)given["token"]!) },
        };
        using var known = await api.AnonymousClient.SendAsync(me, Cancellation);
        Assert.Equal((string)given["terminal"]!, (string)(await known.ReadJsonAsync())["id"]!);
        using var again = await api.AnonymousClient.GetAsync(claim, Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, again.StatusCode);
    }

    [Theory]
    [InlineData("{\"code\":\"AAAA-AAAA\",\"name\":\"Hall\"}", HttpStatusCode.NotFound)]
    [InlineData("{\"code\":\"../..\",\"name\":\"Hall\"}", HttpStatusCode.NotFound)]
    [InlineData("{\"code\":\"AAAA-AAAA\",\"name\":\"\"}", HttpStatusCode.BadRequest)]
    [InlineData("{\"code\":\"AAAA-AAAA\",\"name\":\"two\\nlines\"}", HttpStatusCode.BadRequest)]
    [InlineData("{\"name\":\"Hall\"}", HttpStatusCode.BadRequest)]
    [InlineData("[", HttpStatusCode.BadRequest)]
    public async Task Pairing_WithAnUnknownCodeOrInvalidBody_IsRejected(string body, HttpStatusCode expected)
    {
        using var content = new StringContent(body, MediaTypeHeaderValue.Parse("application/json"));
        using var response = await api.AdminClient.PostAsync(
            "/api/print/terminals/pair".ToUri(),
            content,
            Cancellation
        );
        Assert.Equal(expected, response.StatusCode);
        using var claim = await api.AnonymousClient.GetAsync(
            "/api/print/pairings/AAAAAAAAnonsense".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NotFound, claim.StatusCode);
    }

    [Fact]
    public async Task Statistics_AsCsv_HasAHeaderRow_AndRequiresAToken()
    {
        using var csv = await api.AdminClient.GetAsync("/api/print/statistics.csv?by=member".ToUri(), Cancellation);
        Assert.Equal("text/csv", csv.Content.Headers.ContentType!.MediaType);
        Assert.StartsWith(
            "key,label,prints,sheets\r\n",
            await csv.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        using var stranger = await api.AnonymousClient.GetAsync("/api/print/statistics".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.Unauthorized, stranger.StatusCode);
    }

    [Theory]
    [InlineData("by=moon", "by")]
    [InlineData("from=yesterday", "from")]
    [InlineData("from=2026-02-30", "from")]
    [InlineData("from=2026-02-03&to=2026-02-02", "to")]
    [InlineData("from=1970-01-01&to=2026-01-01", "to")]
    public async Task Statistics_WithAnInvalidQuery_NamesTheParameter(string query, string at)
    {
        using var response = await api.AdminClient.GetAsync($"/api/print/statistics?{query}".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.NotNull((await response.ReadJsonAsync())["errors"]![at]);
    }

    private async Task<JsonNode> GetFileAsync(string pin) =>
        (await api.AnonymousClient.GetFromJsonAsync<JsonNode>($"/api/print/files/{pin}".ToUri(), Cancellation))!;

    private async Task<JsonNode> GetStatisticsAsync(string by) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>($"/api/print/statistics?by={by}".ToUri(), Cancellation))!;
}
