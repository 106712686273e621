namespace Actors.SystemKit;

/// <summary>Sets up and inspects a campaign on a running API process over HTTP, as its staff would.</summary>
public sealed class CampaignClient(HttpClient admin, string campaign) : IDisposable
{
    private readonly HttpClient _client = admin;

    /// <summary>Creates the campaign.</summary>
    public static Task<CampaignClient> CreateAsync(
        ApiProcess api,
        string campaign,
        CancellationToken cancellationToken
    ) => CreateAsync(api.CreateClient(), campaign, cancellationToken);

    /// <summary>Creates the campaign. Disposing the result also disposes <paramref name="admin"/>.</summary>
    public static async Task<CampaignClient> CreateAsync(
        HttpClient admin,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        var door = new CampaignClient(admin, campaign);
        using var response = await door._client.PutAsJsonAsync(
            $"/api/campaigns/{campaign}",
            new { name = "Concert" },
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
        return door;
    }

    /// <summary>Creates a reader that records scans, and returns the URL of its page.</summary>
    public async Task<Uri> AddReaderAsync(
        string name,
        CancellationToken cancellationToken,
        string readableMetadata = "",
        string? gate = null,
        string direction = "entry",
        string? zone = null,
        bool isSupervisor = false,
        bool holdsNames = false
    )
    {
        var reader = await PostAsync(
            "save-reader/",
            new
            {
                name,
                readable_metadatas = readableMetadata,
                enable_tallying = true,
                gate,
                direction,
                zone,
                supervisor = isSupervisor,
                offline_roster = holdsNames,
            },
            cancellationToken
        );
        return new Uri(reader.GetProperty("url").GetString()!);
    }

    /// <summary>Revokes the reader with the given URL, as staff do for a lost phone.</summary>
    public async Task RevokeReaderAsync(Uri reader, CancellationToken cancellationToken)
    {
        using var response = await _client.PostAsync(
            new Uri($"/api/campaigns/{campaign}/readers/{reader.Segments[^1]}/end", UriKind.Relative),
            null,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Creates a certificate and returns its UUID and the text of its QR code.</summary>
    public async Task<(string Id, string QrText)> AddCertificateAsync(
        string holder,
        CancellationToken cancellationToken,
        TimeSpan? validAround = null
    )
    {
        var now = TimeProvider.System.GetUtcNow();
        var saved = await PostAsync(
            "save-certificate/",
            new
            {
                data = new { name = holder },
                metadata = new { seat = "A 12" },
                validity_start = now - validAround,
                validity_end = now + validAround,
            },
            cancellationToken
        );
        var id = saved.GetProperty("uuid").GetString()!;
        return (id, await ReadQrTextAsync(id, cancellationToken));
    }

    /// <summary>Creates a certificate with another shop's barcode, and returns the text of its QR code.</summary>
    public async Task<string> AddCertificateWithBarcodeAsync(
        string holder,
        string barcode,
        CancellationToken cancellationToken
    )
    {
        var body = new { data = new { name = holder }, barcodes = new[] { barcode } };
        var saved = await PostAsync("save-certificate/", body, cancellationToken);
        return await ReadQrTextAsync(saved.GetProperty("uuid").GetString()!, cancellationToken);
    }

    /// <summary>Lets readers check short barcodes offline.</summary>
    public Task AllowGuessableBarcodesOfflineAsync(CancellationToken cancellationToken) =>
        SaveCampaignAsync(new { name = "Concert", offlineGuessableBarcodes = true }, cancellationToken);

    /// <summary>Returns the UUID and the QR code's text of the only certificate that matches a search.</summary>
    public async Task<(string Id, string QrText)> FindCertificateAsync(
        string search,
        CancellationToken cancellationToken
    )
    {
        var page = await _client.GetFromJsonAsync<JsonElement>(
            $"/api/campaigns/{campaign}/certificates?search={Uri.EscapeDataString(search)}",
            cancellationToken
        );
        var id = page.GetProperty("items").EnumerateArray().Single().GetProperty("id").GetString()!;
        return (id, await ReadQrTextAsync(id, cancellationToken));
    }

    /// <summary>Returns the UUID of a holder's only certificate, even if other certificates mention the name.</summary>
    public async Task<string> FindIdByNameAsync(string holder, CancellationToken cancellationToken)
    {
        var page = await _client.GetFromJsonAsync<JsonElement>(
            $"/api/campaigns/{campaign}/certificates?search={Uri.EscapeDataString(holder)}",
            cancellationToken
        );
        var found = page.GetProperty("items")
            .EnumerateArray()
            .Single(item => item.GetProperty("name").ValueEquals(holder));
        return found.GetProperty("id").GetString()!;
    }

    /// <summary>Saves a certificate with a new end of validity, and returns the text of its new QR code.</summary>
    public async Task<string> SetValidityEndAsync(
        string certificate,
        string holder,
        DateTimeOffset end,
        CancellationToken cancellationToken
    )
    {
        var body = new { data = new { name = holder }, validity_end = end };
        await PostAsync($"save-certificate/{certificate}", body, cancellationToken);
        return await ReadQrTextAsync(certificate, cancellationToken);
    }

    /// <summary>Returns a certificate's short code, which staff can type instead of scanning the QR code.</summary>
    public async Task<string> ReadShortCodeAsync(string certificate, CancellationToken cancellationToken) =>
        (
            await _client.GetFromJsonAsync<JsonElement>(
                $"/api/campaigns/{campaign}/certificates/{certificate}",
                cancellationToken
            )
        )
            .GetProperty("code")
            .GetString()!;

    /// <summary>Submits one scan as the reader's page would, and returns its outcome.</summary>
    public async Task<string> ScanAsync(
        Uri reader,
        string certificate,
        CancellationToken cancellationToken,
        string type = "seen",
        bool offline = false,
        int unsent = 0
    )
    {
        var id = Guid.NewGuid().ToString();
        var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000d;
        var response = await PostAsync(
            $"tally/{reader.Segments[^1]}",
            new
            {
                events = new[]
                {
                    new
                    {
                        certificate,
                        @event = id,
                        timestamp,
                        type,
                        offline,
                    },
                },
                unsent,
            },
            cancellationToken
        );
        return response.GetProperty("outcomes").GetProperty(id).GetProperty("outcome").GetString()!;
    }

    /// <summary>Returns the first 1,000 events of the campaign's scan log.</summary>
    public async Task<IReadOnlyList<JsonElement>> ReadEventsAsync(CancellationToken cancellationToken)
    {
        var page = await _client.GetFromJsonAsync<JsonElement>(
            $"/api/campaigns/{campaign}/events?limit=1000",
            cancellationToken
        );
        return [.. page.GetProperty("items").EnumerateArray()];
    }

    /// <summary>Returns how many scans the readers are known to have queued. It lags by up to three seconds.</summary>
    public async Task<int> CountUnsentScansAsync(CancellationToken cancellationToken)
    {
        var page = await _client.GetFromJsonAsync<JsonNode>($"/api/campaigns/{campaign}/readers", cancellationToken);
        return page!["items"]!.AsArray().Sum(reader => (int?)reader!["unsent"] ?? 0);
    }

    /// <summary>Sets the campaign's capacity.</summary>
    public Task SetCapacityAsync(int capacity, CancellationToken cancellationToken) =>
        SaveCampaignAsync(new { name = "Concert", capacity }, cancellationToken);

    /// <summary>Revokes a certificate.</summary>
    public async Task RevokeCertificateAsync(string certificate, CancellationToken cancellationToken)
    {
        using var response = await _client.PostAsync(
            new Uri($"/api/campaigns/{campaign}/certificates/{certificate}/revoke", UriKind.Relative),
            null,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Requests the erasure of a certificate's holder.</summary>
    public async Task EraseAttendeeAsync(string certificate, CancellationToken cancellationToken)
    {
        using var response = await _client.PostAsync(
            new Uri($"/api/campaigns/{campaign}/certificates/{certificate}/erasure", UriKind.Relative),
            null,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
    }

    public void Dispose() => _client.Dispose();

    private async Task SaveCampaignAsync(object body, CancellationToken cancellationToken)
    {
        using var response = await _client.PutAsJsonAsync($"/api/campaigns/{campaign}", body, cancellationToken);
        response.EnsureSuccessStatusCode();
    }

    private async Task<string> ReadQrTextAsync(string certificate, CancellationToken cancellationToken)
    {
        var read = await _client.GetFromJsonAsync<JsonElement>(
            $"/qrcode/{campaign}/get-certificate/{certificate}",
            cancellationToken
        );
        return read.GetProperty("data").GetProperty("qrcode_text").GetString()!;
    }

    private async Task<JsonElement> PostAsync(string route, object body, CancellationToken cancellationToken)
    {
        using var response = await _client.PostAsJsonAsync($"/qrcode/{campaign}/{route}", body, cancellationToken);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken)).GetProperty("data");
    }
}
