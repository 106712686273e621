using Orleans.Providers;
using Orleans.Storage;

namespace Actors.ApiKit;

/// <summary>A test campaign, with HTTP clients that act as its staff and as a reader page.</summary>
public sealed class TallyCampaign(TallyApi api, string slug) : IDisposable
{
    public string Slug { get; } = slug;

    public HttpClient StaffClient { get; } = api.CreateClientWithToken();

    /// <summary>A client without a token, like a reader page.</summary>
    public HttpClient AnonymousClient { get; } = api.CreateClient();

    public static double UnixSecondsNow => (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch).TotalSeconds;

    public async Task<string> NewCertificateAsync(object? body = null)
    {
        body ??= new { data = new { name = "Ada" }, metadata = new { seat = "12", diet = "none" } };
        var response = await StaffClient.PostAsJsonAsync(
            $"/qrcode/{Slug}/save-certificate/".ToUri(),
            body,
            TestContext.Current.CancellationToken
        );
        var data = await ReadDataAsync(response);
        return (string)data["uuid"]!;
    }

    public async Task<string> NewReaderAsync(object? body = null)
    {
        body ??= new
        {
            name = "Gate",
            readable_metadatas = "seat, none",
            enable_tallying = true,
        };
        var response = await StaffClient.PostAsJsonAsync(
            $"/qrcode/{Slug}/save-reader/".ToUri(),
            body,
            TestContext.Current.CancellationToken
        );
        var data = await ReadDataAsync(response);
        return (string)data["uuid"]!;
    }

    /// <summary>Changes some of a reader's settings as staff, and returns the reader.</summary>
    public async Task<JsonNode> ChangeReaderAsync(string reader, object body)
    {
        using var response = await StaffClient.PatchAsJsonAsync(
            $"/api/campaigns/{Slug}/readers/{reader}".ToUri(),
            body,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    /// <summary>Stores a reader that was created in 1970. A new reader's scans could not be backdated.</summary>
    public async Task<string> NewOldReaderAsync(string name = "Gate", ReaderDirection direction = default)
    {
        var id = Guid.NewGuid();
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetReaderGrain(id);
        var storage = api.Services.GetRequiredKeyedService<IGrainStorage>(
            ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME
        );
        var reader = new ReaderInfo(Slug, name, [], Tally: true, OfflineRoster: false, null, null, null, direction)
        {
            CreatedAt = DateTimeOffset.UnixEpoch,
        };
        await storage.WriteStateAsync("reader", grain.GetGrainId(), new GrainState<ReaderInfo>(reader));
        // Activate the grain, so that it adds itself to the campaign's list of readers.
        await grain.GetAsync();
        return id.ToString();
    }

    /// <summary>Returns a certificate's short code and the URL of its QR code, as staff see them.</summary>
    public async Task<(string Code, Uri Picture)> GetShortCodeAndQrUrlAsync(string certificate)
    {
        using var response = await StaffClient.GetAsync(
            $"/api/campaigns/{Slug}/certificates/{certificate}".ToUri(),
            TestContext.Current.CancellationToken
        );
        var view = await response.ReadJsonAsync();
        return ((string)view["code"]!, ((string)view["qrcodeUrl"]!).ToUri());
    }

    /// <summary>Returns the public ID by which other readers identify a reader.</summary>
    public async Task<string> GetPublicIdAsync(string reader)
    {
        using var response = await AnonymousClient.GetAsync(
            $"/pointage/configuration?uuid={reader}".ToUri(),
            TestContext.Current.CancellationToken
        );
        return (string)(await response.ReadJsonAsync())["reader"]!["id"]!;
    }

    public async Task RevokeAsync(string certificate)
    {
        using var response = await StaffClient.PostAsync(
            $"/api/campaigns/{Slug}/certificates/{certificate}/revoke".ToUri(),
            content: null,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    /// <summary>Sends a PUT request as staff, and asserts that it succeeds.</summary>
    /// <param name="path">The path below the campaign's own, such as <c>/zones/vip</c>.</param>
    public async Task PutAsync(string path, object body)
    {
        var token = TestContext.Current.CancellationToken;
        using var response = await StaffClient.PutAsJsonAsync($"/api/campaigns/{Slug}{path}".ToUri(), body, token);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(token));
    }

    /// <summary>Sends a GET request as staff, and returns the body of its successful response.</summary>
    /// <param name="path">The path below the campaign's own, such as <c>/statistics</c>.</param>
    public async Task<JsonNode> GetAsync(string path)
    {
        var token = TestContext.Current.CancellationToken;
        return (await StaffClient.GetFromJsonAsync<JsonNode>($"/api/campaigns/{Slug}{path}".ToUri(), token))!;
    }

    public Task<HttpResponseMessage> PostSyncAsync(string reader, string json) =>
        AnonymousClient.PostAsync(
            $"/pointage/?uuid={reader}".ToUri(),
            CreateJsonContent(json),
            TestContext.Current.CancellationToken
        );

    public async Task<JsonNode> SyncAsync(string reader, object body) =>
        await ReadDataAsync(
            await AnonymousClient.PostAsJsonAsync(
                $"/pointage/?uuid={reader}".ToUri(),
                body,
                TestContext.Current.CancellationToken
            )
        );

    public static object CreateScan(string certificate, string? id = null, double? at = null) =>
        new
        {
            certificate,
            @event = id ?? Guid.NewGuid().ToString(),
            timestamp = at ?? UnixSecondsNow,
        };

    public static object CreateBarcodeScan(string barcode) =>
        new
        {
            barcode,
            @event = Guid.NewGuid().ToString(),
            timestamp = UnixSecondsNow,
            answer = "ask",
        };

    public Task<HttpResponseMessage> LookUpBarcodeAsync(string reader, string barcode) =>
        AnonymousClient.PostAsJsonAsync(
            $"/pointage/barcode?uuid={reader}".ToUri(),
            new { barcode },
            TestContext.Current.CancellationToken
        );

    public static StringContent CreateJsonContent(string json, string type = "application/json") =>
        new(json, Encoding.UTF8, MediaTypeHeaderValue.Parse(type));

    /// <summary>
    /// Asserts that the response reports success, and returns the <c>data</c> property of its JSON body.
    /// </summary>
    public static async Task<JsonNode> ReadDataAsync(HttpResponseMessage response)
    {
        using (response)
        {
            var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            Assert.True(response.StatusCode == HttpStatusCode.OK, $"{response.StatusCode}: {text}");
            var body = JsonNode.Parse(text)!;
            Assert.Equal(0, (int)body["err"]!);
            return body["data"]!;
        }
    }

    /// <summary>
    /// Asserts that the response has the given HTTP status, and that its JSON body has the given error code.
    /// </summary>
    public static async Task AssertErrorAsync(HttpResponseMessage response, HttpStatusCode status, string code)
    {
        using (response)
        {
            var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            Assert.True(response.StatusCode == status, $"{response.StatusCode}: {text}");
            Assert.Equal("application/json", response.Content.Headers.ContentType?.MediaType);
            var body = JsonNode.Parse(text)!.AsObject();
            Assert.Equal(["err", "err_class", "err_desc", "data"], body.Select(member => member.Key));
            Assert.Equal((1, code), ((int)body["err"]!, (string?)body["err_class"]));
            Assert.False(string.IsNullOrEmpty((string?)body["err_desc"]));
            Assert.Null(body["data"]);
        }
    }

    public void Dispose()
    {
        StaffClient.Dispose();
        AnonymousClient.Dispose();
    }
}
