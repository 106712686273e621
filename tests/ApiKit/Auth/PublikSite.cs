using System.Security.Cryptography;

namespace Actors.ApiKit;

/// <summary>A Publik site with its own API key. It signs URLs as its form engine, w.c.s., does.</summary>
internal sealed record PublikSite(string Orig, string KeyId, string Key)
{
    public static async Task<PublikSite> CreateAsync(
        HttpClient admin,
        string scope,
        string? orig = null,
        DateTimeOffset? expiresAt = null
    )
    {
        orig ??= $"forms-{Guid.NewGuid():n}.example.org";
        var request = new
        {
            name = "Publik",
            scopes = new[] { scope },
            orig,
            expiresAt,
        };
        using var response = await admin.PostAsJsonAsync("/api/tokens", request, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        var token = await response.ReadJsonAsync();
        return new PublikSite(orig, (string)token["id"]!, (string)token["token"]!);
    }

    public static string NewNonce() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Posts JSON to a URL, or no body if the JSON is null.</summary>
    public static async Task<HttpResponseMessage> PostAsync(HttpClient client, string url, string? json)
    {
        using var content = json is null ? null : new StringContent(json, Encoding.UTF8, "application/json");
        return await client.PostAsync(url.ToUri(), content, TestContext.Current.CancellationToken);
    }

    /// <summary>Appends the signing parameters and the signature to a path, which can have a query string.</summary>
    public string Sign(string url, DateTimeOffset? time = null, string algorithm = "sha256", string? nonce = null)
    {
        var timestamp = Uri.EscapeDataString(Times.Format(time ?? TimeProvider.System.GetUtcNow())!);
        var separator = url.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        var parameters = $"orig={Orig}&algo={algorithm}&timestamp={timestamp}&nonce={nonce ?? NewNonce()}";
        return AppendSignature($"{url}{separator}{parameters}", algorithm);
    }

    public string AppendSignature(string url, string algorithm = "sha256")
    {
        var hmac = CryptographicOperations.HmacData(
            new HashAlgorithmName(algorithm.ToUpperInvariant()),
            Encoding.UTF8.GetBytes(Key),
            Encoding.UTF8.GetBytes(url.Split('?', 2)[1])
        );

        // Python's quote() leaves slashes as they are.
        var signature = Uri.EscapeDataString(Convert.ToBase64String(hmac));
        return $"{url}&signature={signature.Replace("%2F", "/", StringComparison.Ordinal)}";
    }
}
