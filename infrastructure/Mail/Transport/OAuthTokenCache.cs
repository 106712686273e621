using Actors.Http;

namespace Actors.Mail;

/// <summary>Requests the access token for a mail server, and reuses it until shortly before it expires.</summary>
/// <remarks>Concurrent callers may each request a token.</remarks>
public sealed class OAuthTokenCache(OutboundConnections outbound, TimeProvider time)
{
    private const int MaxResponseBytes = 64 << 10;
    private const int MaxErrorCodeLength = 64;

    /// <summary>The lifetime of a token whose response states none.</summary>
    private const int DefaultLifetimeSeconds = 300;

    /// <summary>The part of its lifetime for which a token is used, so that it does not expire in a session.</summary>
    private const double UsableLifetime = 0.8;

    private CachedToken? _cached;

    /// <exception cref="SignInFailedException">The token endpoint is unreachable or issued no token.</exception>
    public async Task<string> GetAsync(OAuthClient client, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (_cached is { } cached && cached.Client == client && now < cached.RenewAt)
        {
            return cached.Value;
        }

        var (status, body) = await RequestAsync(client, cancellationToken);
        if (status is not 200 || GetMember(body, "access_token") is not { Length: > 0 } token)
        {
            throw new SignInFailedException(DescribeRefusal(client, status, body));
        }

        var seconds = int.TryParse(GetMember(body, "expires_in"), out var stated) ? stated : DefaultLifetimeSeconds;
        _cached = new CachedToken(client, token, now.AddSeconds(seconds * UsableLifetime));
        return token;
    }

    /// <summary>Discards the token after a mail server has rejected it. A new one may have more permissions.</summary>
    public void Discard() => _cached = null;

    private async Task<(int Status, JsonElement Body)> RequestAsync(
        OAuthClient client,
        CancellationToken cancellationToken
    )
    {
        // The timeout includes the body, because responses are buffered.
        using var http = new HttpClient(outbound.CreateHandler())
        {
            Timeout = TimeSpan.FromSeconds(20),
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        using var form = new FormUrlEncodedContent(
            new Dictionary<string, string>
            {
                ["grant_type"] = "client_credentials",
                ["client_id"] = client.Id,
                ["client_secret"] = client.Secret,
                ["scope"] = client.Scope,
            }
        );
        try
        {
            using var response = await http.PostAsync(new Uri(client.TokenUrl), form, cancellationToken);
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            return ((int)response.StatusCode, PartnerJson.Parse(body, maxTokens: MaxResponseBytes).Root);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            var remedy = OutboundFailures.Describe(OutboundFailures.FindProxyOrTlsFailure(exception))?.ToString()
                ?? "Check the address and the firewall.";
            throw new SignInFailedException(
                $"No usable response from {client.Section}:OAuthTokenUrl. {remedy}",
                exception
            );
        }
    }

    /// <summary>Returns a member as text. Some token endpoints send numbers as strings.</summary>
    private static string? GetMember(JsonElement body, string name)
    {
        if (body.ValueKind is not JsonValueKind.Object || !body.TryGetProperty(name, out var value))
        {
            return null;
        }

        return value.ValueKind is JsonValueKind.Number ? value.GetRawText() : PartnerJson.FindString(value);
    }

    private static string DescribeRefusal(OAuthClient client, int status, JsonElement body)
    {
        // Keep only the codes, because a description can quote the request. Microsoft's starts with "AADSTS7000222:".
        var error = GetMember(body, "error");
        var providerCode = GetMember(body, "error_description")?.Split(':')[0];
        string?[] codes = [error, providerCode];
        var reason = string.Join(", ", codes.Where(IsErrorCode).Prepend($"HTTP {status}"));
        var remedy = error switch
        {
            "invalid_client" => $"{client.Section}:OAuthClientSecret is wrong or has expired.",
            "unauthorized_client" => $"Check {client.Section}:OAuthClientId.",
            "invalid_scope" => $"Check {client.Section}:OAuthScope.",
            _ => $"Check {client.Section}:OAuthTokenUrl.",
        };
        return $"No access token was issued ({reason}). {remedy}";
    }

    private static bool IsErrorCode(string? text) =>
        text is { Length: > 0 and <= MaxErrorCodeLength }
        && text.All(character => char.IsAsciiLetterOrDigit(character) || character == '_');

    private sealed record CachedToken(OAuthClient Client, string Value, DateTimeOffset RenewAt);
}
