using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the SignalR hub for readers.</summary>
public sealed class HubTests(SharedApiFactory api)
{
    private const char RecordSeparator = '\u001e';

    [Fact]
    public async Task Scan_ReturnsItsOutcome_AndIsPushedToOtherReaders()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificate = await campaign.NewCertificateAsync();
        var (north, south) = (
            await campaign.NewReaderAsync(new { name = "North", enable_tallying = true }),
            await campaign.NewReaderAsync(new { name = "South", enable_tallying = true })
        );
        await using var pageNorth = await ReaderPage.ConnectAsync(api, north);
        await using var pageSouth = await ReaderPage.ConnectAsync(api, south);
        var (first, second) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());

        var (seen, _) = await pageNorth.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate,
                @event = first,
                timestamp = TallyCampaign.UnixSecondsNow,
                now = TallyCampaign.UnixSecondsNow,
            }
        );
        Assert.Equal("first", (string?)seen!["outcome"]);
        var pushed = await pageSouth.WaitForPushAsync("Events");
        Assert.Equal(
            (first, "North"),
            ((string)pushed["events"]![0]!["event"]!, (string)pushed["events"]![0]!["reader_name"]!)
        );

        var (again, _) = await pageSouth.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate,
                @event = second,
                timestamp = TallyCampaign.UnixSecondsNow,
            }
        );
        Assert.Equal(
            ("duplicate", await campaign.GetPublicIdAsync(north), "North"),
            ((string)again!["outcome"]!, (string)again["first"]!["reader"]!, (string)again["first"]!["readerName"]!)
        );
        Assert.Equal(TallyCampaign.UnixSecondsNow, (double)again["first"]!["time"]!, tolerance: 60);
        var next = await pageSouth.WaitForPushAsync("Events");
        Assert.Equal(second, (string)next["events"]![0]!["event"]!);
    }

    [Fact]
    public async Task Sync_FromACursor_ReturnsMissedEvents()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader, other) = (
            await campaign.NewCertificateAsync(),
            await campaign.NewReaderAsync(),
            await campaign.NewReaderAsync()
        );
        var id = Guid.NewGuid().ToString();
        await campaign.SyncAsync(other, new { events = new[] { TallyCampaign.CreateScan(certificate, id) } });
        await using var page = await ReaderPage.ConnectAsync(api, reader);

        var (response, _) = await page.CallHubMethodAsync(
            "Sync",
            new
            {
                events = Array.Empty<object>(),
                cursor = (string?)null,
                now = TallyCampaign.UnixSecondsNow,
            }
        );
        Assert.Equal(id, (string?)Assert.Single(response!["events"]!.AsArray())!["event"]);
        var (empty, _) = await page.CallHubMethodAsync("Sync", new { cursor = (string)response["cursor"]! });
        Assert.Empty(empty!["events"]!.AsArray());
        Assert.Equal(JsonValueKind.Object, empty["outcomes"]!.GetValueKind());
    }

    [Fact]
    public async Task Conflict_FromAnOfflineScan_IsPushedToBothReaders()
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, online, offline) = (
            await campaign.NewCertificateAsync(),
            await campaign.NewReaderAsync(),
            await campaign.NewReaderAsync()
        );
        await using var pageOnline = await ReaderPage.ConnectAsync(api, online);
        await using var pageOffline = await ReaderPage.ConnectAsync(api, offline);
        var (late, early) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());
        await pageOnline.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate,
                @event = late,
                timestamp = TallyCampaign.UnixSecondsNow,
            }
        );

        await campaign.SyncAsync(
            offline,
            new { events = new[] { TallyCampaign.CreateScan(certificate, early, TallyCampaign.UnixSecondsNow - 600) } }
        );

        // Check in a second ticket now. The test later scans it again with the offline flag set.
        var again = await campaign.NewCertificateAsync();
        var offlineEventId = Guid.NewGuid().ToString();
        await pageOnline.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate = again,
                @event = Guid.NewGuid(),
                timestamp = TallyCampaign.UnixSecondsNow,
            }
        );

        foreach (
            var (page, own, firstReader) in new[]
            {
                (pageOnline, late, await campaign.GetPublicIdAsync(offline)),
                (pageOffline, early, offline),
            }
        )
        {
            var conflict = await page.WaitForPushAsync("Conflict");
            Assert.Equal(
                (own, certificate, early, firstReader),
                (
                    (string)conflict["event"]!,
                    (string)conflict["certificate"]!,
                    (string)conflict["first"]!["event"]!,
                    (string)conflict["first"]!["reader"]!
                )
            );
        }

        // A scan flagged as offline causes a conflict even if it arrives without delay.
        var syncResult = await campaign.SyncAsync(
            offline,
            new
            {
                events = new[]
                {
                    new
                    {
                        certificate = again,
                        @event = offlineEventId,
                        timestamp = TallyCampaign.UnixSecondsNow,
                        offline = true,
                    },
                },
            }
        );
        Assert.Equal(offlineEventId, (string)(await pageOffline.WaitForPushAsync("Conflict"))["event"]!);
        Assert.True(
            (bool)syncResult["events"]!.AsArray().Single(row => (string)row!["event"]! == offlineEventId)!["offline"]!
        );
    }

    [Fact]
    public async Task ReaderConfiguration_WhenChanged_IsPushedToTheReaderPage()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        await using var page = await ReaderPage.ConnectAsync(api, reader);

        await TallyCampaign.ReadDataAsync(
            await campaign.StaffClient.PostAsync(
                $"/qrcode/{campaign.Slug}/save-reader/{reader}".ToUri(),
                TallyCampaign.CreateJsonContent("""{"name":"Renamed","enable_tallying":true}"""),
                TestContext.Current.CancellationToken
            )
        );

        var configuration = await page.WaitForPushAsync("Configuration");
        Assert.Equal("Renamed", (string?)configuration["reader"]!["name"]);
    }

    [Fact]
    public async Task InvalidHubCall_FailsWithAnErrorCode()
    {
        using var campaign = await api.NewCampaignAsync();
        await using var nonTallying = await ReaderPage.ConnectAsync(
            api,
            await campaign.NewReaderAsync(new { name = "Silent" })
        );
        await using var page = await ReaderPage.ConnectAsync(api, await campaign.NewReaderAsync());

        Assert.StartsWith(
            "reader_not_tallying: ",
            (await nonTallying.CallHubMethodAsync("Sync", new { })).Error,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "reader_not_tallying: ",
            (await nonTallying.CallHubMethodAsync("Scan", Scan())).Error,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "invalid: ",
            (await page.CallHubMethodAsync("Sync", new { events = 5 })).Error,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "invalid: ",
            (await page.CallHubMethodAsync("Scan", new { certificate = "x" })).Error,
            StringComparison.Ordinal
        );
        Assert.StartsWith("invalid: ", (await page.CallHubMethodAsync("Scan", "x")).Error, StringComparison.Ordinal);
        Assert.StartsWith(
            "invalid: ",
            (await page.CallHubMethodAsync("Scan", Scan(now: "x"))).Error,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "invalid: ",
            (await page.CallHubMethodAsync("NoSuchMethod", new { })).Error,
            StringComparison.Ordinal
        );

        static object Scan(object? now = null) =>
            new
            {
                certificate = Guid.NewGuid(),
                @event = Guid.NewGuid(),
                timestamp = TallyCampaign.UnixSecondsNow,
                now = now ?? TallyCampaign.UnixSecondsNow,
            };
    }

    [Fact]
    public async Task Message_TooLargeOrMalformed_ClosesTheConnectionWithAnErrorCode()
    {
        using var campaign = await api.NewCampaignAsync();
        await using var other = await ReaderPage.ConnectAsync(api, await campaign.NewReaderAsync());

        Assert.StartsWith(
            "too_large: ",
            await SendUntilClosedAsync($$"""{"type":1,"target":"Sync","arguments":["{{new string('x', 1 << 20)}}"]}"""),
            StringComparison.Ordinal
        );
        Assert.StartsWith("malformed: ", await SendUntilClosedAsync("nonsense"), StringComparison.Ordinal);

        var (response, _) = await other.CallHubMethodAsync(
            "Sync",
            new { events = Array.Empty<object>(), padding = new string('x', (1 << 20) - 1_000) }
        );
        Assert.NotNull(response);

        // Uses a raw WebSocket, because a SignalR client cannot send malformed messages.
        async Task<string> SendUntilClosedAsync(string record)
        {
            var stop = TestContext.Current.CancellationToken;
            using var socket = await api
                .Server.CreateWebSocketClient()
                .ConnectAsync(new Uri($"ws://localhost/hubs/readers?reader={await campaign.NewReaderAsync()}"), stop);
            await socket.SendAsync(
                Encoding.UTF8.GetBytes(
                    $$"""{"protocol":"json","version":1}{{RecordSeparator}}{{record}}{{RecordSeparator}}"""
                ),
                WebSocketMessageType.Text,
                endOfMessage: true,
                stop
            );
            var buffer = new byte[16_384];
            var received = "";
            while (
                await socket.ReceiveAsync(buffer, stop) is { MessageType: WebSocketMessageType.Text, Count: var count }
            )
            {
                received += Encoding.UTF8.GetString(buffer, 0, count);
            }

            return (string)
                received
                    .Split(RecordSeparator, StringSplitOptions.RemoveEmptyEntries)
                    .Select(message => JsonNode.Parse(message)!)
                    .Single(message => (int?)message["type"] == 7)["error"]!;
        }
    }

    [Theory]
    [InlineData(true, -600)]
    [InlineData(false, 0)]
    public async Task Scan_FlaggedAsHavingMoreToFollow_LetsOlderScansKeepTheirTimestamps(bool more, int expected)
    {
        using var campaign = await api.NewCampaignAsync();
        var (certificate, reader) = (await campaign.NewCertificateAsync(), await campaign.NewOldReaderAsync());
        await using var page = await ReaderPage.ConnectAsync(api, reader);
        var now = TallyCampaign.UnixSecondsNow;
        var older = Guid.NewGuid().ToString();

        await page.CallHubMethodAsync(
            "Scan",
            new
            {
                certificate,
                @event = Guid.NewGuid(),
                timestamp = now,
                now,
                more,
            }
        );
        var (response, _) = await page.CallHubMethodAsync(
            "Sync",
            new
            {
                events = new[] { TallyCampaign.CreateScan(certificate, older, now - 600) },
                now = TallyCampaign.UnixSecondsNow,
            }
        );

        var tallied = response!["events"]!.AsArray().Single(e => (string?)e!["event"] == older);
        Assert.Equal(now + expected, (double)tallied!["timestamp"]!, tolerance: 60);
    }

    /// <summary>Tests the transports that SignalR uses when a proxy blocks WebSockets.</summary>
    [Theory]
    [InlineData(HttpTransportType.ServerSentEvents)]
    [InlineData(HttpTransportType.LongPolling)]
    public async Task Sync_OverAFallbackTransport_Succeeds(HttpTransportType transport)
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        await using var page = new HubConnectionBuilder()
            .WithUrl(new Uri(api.Server.BaseAddress, $"/hubs/readers?reader={reader}"), transport, options =>
                options.HttpMessageHandlerFactory = _ => api.Server.CreateHandler()
            )
            .Build();
        await page.StartAsync(TestContext.Current.CancellationToken);

        var response = await page.InvokeAsync<JsonElement>(
            "Sync",
            new { events = Array.Empty<object>() },
            TestContext.Current.CancellationToken
        );

        Assert.False(response.GetProperty("more").GetBoolean());
    }

    [Fact]
    public async Task Connect_WithAnUnknownOrExpiredReader_IsRejected()
    {
        using var campaign = await api.NewCampaignAsync();
        var expired = await campaign.NewReaderAsync(new { enable_tallying = true, validity_end = "2020-01-01" });
        await ShouldRefuseAsync("", HttpStatusCode.NotFound, "reader_unknown");
        await ShouldRefuseAsync("?reader=x", HttpStatusCode.NotFound, "reader_unknown");
        await ShouldRefuseAsync($"?reader={Guid.NewGuid()}", HttpStatusCode.NotFound, "reader_unknown");
        await ShouldRefuseAsync($"?reader={expired}", HttpStatusCode.Forbidden, "reader_expired");

        async Task ShouldRefuseAsync(string query, HttpStatusCode status, string code)
        {
            using var response = await campaign.AnonymousClient.GetAsync(
                $"/hubs/readers{query}".ToUri(),
                TestContext.Current.CancellationToken
            );
            await response.ShouldBeProblemAsync(status, code);
        }
    }
}
