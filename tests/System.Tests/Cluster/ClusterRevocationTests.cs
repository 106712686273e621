using System.Net.WebSockets;

namespace Actors.SystemTests.Cluster;

/// <summary>Tests that revoking access at one API process disconnects terminals and reader pages at another.</summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterRevocationTests(ClusterFixture fixture)
{
    private static readonly TimeSpan s_disconnectTimeout = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>The API process at which access is revoked.</summary>
    private ApiProcess AdminApi => fixture.Cluster.Apis[0].Process;

    /// <summary>The API process that clients are connected to.</summary>
    private ApiProcess ClientApi => fixture.Cluster.Apis[1].Process;

    [Fact]
    public async Task Terminals_WhoseTokenIsRevoked_AreDisconnected()
    {
        using var staff = AdminApi.CreateClient();
        var (kioskId, kioskToken) = await CreateTerminalAsync(staff);
        var (windowsId, windowsToken) = await CreateTerminalAsync(staff);
        await using var kiosk = await HubClient.ConnectAsync(
            new Uri(ClientApi.BaseAddress, $"/hubs/terminals?access_token={kioskToken}"),
            Cancellation
        );
        await using var windows = await WindowsTerminal.ConnectAsync(ClientApi.BaseAddress, windowsToken, Cancellation);
        Assert.True(await kiosk.Events.WaitToReadAsync(Cancellation));
        Assert.NotNull(await windows.ReadAsync(Cancellation));

        foreach (var id in (string[])[kioskId, windowsId])
        {
            using var revoked = await staff.DeleteAsync($"/api/tokens/{id}".ToUri(), Cancellation);
            revoked.EnsureSuccessStatusCode();
        }

        await WaitUntilDisconnectedAsync(kiosk);
        await ReadUntilClosedAsync().WaitAsync(s_disconnectTimeout, Cancellation);

        async Task ReadUntilClosedAsync()
        {
            try
            {
                while (await windows.ReadAsync(Cancellation) is not null)
                {
                    // Discard the QR tokens that were sent before the revocation.
                }
            }
            catch (WebSocketException)
            {
                // The connection was aborted without a close frame. The terminal gets the reason when it reconnects.
            }
        }
    }

    [Theory]
    [InlineData("validity_end", "2020-01-01T00:00:00Z")]
    [InlineData("validity_start", "2100-01-01T00:00:00Z")]
    public async Task ReaderPage_WhenTheReaderIsExpiredOrNotYetValid_IsDisconnected(string limit, string time)
    {
        using var staff = AdminApi.CreateClient();
        var campaign = $"thrown-out-{Guid.NewGuid():N}";
        using var created = await staff.PutAsJsonAsync(
            $"/api/campaigns/{campaign}",
            new { name = "Door" },
            Cancellation
        );
        created.EnsureSuccessStatusCode();
        var reader = Guid.NewGuid();
        await SaveAsync(new JsonObject { ["enable_tallying"] = true });
        await using var page = await HubClient.ConnectAsync(
            new Uri(ClientApi.BaseAddress, $"/hubs/readers?reader={reader}"),
            Cancellation
        );
        await page.InvokeAsync("Sync", Cancellation, new { events = Array.Empty<object>(), cursor = "" });

        await SaveAsync(new JsonObject { ["enable_tallying"] = true, [limit] = time });

        await WaitUntilDisconnectedAsync(page);

        async Task SaveAsync(JsonObject body)
        {
            using var saved = await staff.PostAsJsonAsync(
                $"/qrcode/{campaign}/save-reader/{reader}",
                body,
                Cancellation
            );
            saved.EnsureSuccessStatusCode();
        }
    }

    private static async Task<(string Id, string Token)> CreateTerminalAsync(HttpClient staff)
    {
        using var created = await staff.PostAsJsonAsync(
            "/api/print/terminals".ToUri(),
            new { name = "Corridor" },
            Cancellation
        );
        var terminal = await created.ReadJsonAsync();
        return ((string)terminal["id"]!, (string)terminal["token"]!);
    }

    private static async Task WaitUntilDisconnectedAsync(HubClient page)
    {
        while (await page.Events.WaitToReadAsync(Cancellation).AsTask().WaitAsync(s_disconnectTimeout, Cancellation))
        {
            page.Events.TryRead(out _);
        }
    }
}
