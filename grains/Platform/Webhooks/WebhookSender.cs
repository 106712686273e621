using Actors.Http;

namespace Actors.Webhooks;

/// <summary>
/// Signs and posts events as specified by Standard Webhooks (https://www.standardwebhooks.com). It connects only to
/// public addresses and to <see cref="WebhookOptions.InternalHosts"/>.
/// </summary>
public sealed class WebhookSender(OutboundConnections outbound, IOptions<WebhookOptions> options, TimeProvider time)
    : IDisposable
{
    private const string SecretPrefix = "whsec_";
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    // Tracing is off, because the receiver's URL path may contain a secret.
    private readonly HttpClient _http = new(
        outbound.CreateGuardedHandler(options.Value.IsInternalHost, handler => handler.ActivityHeadersPropagator = null)
    )
    {
        Timeout = s_timeout,
    };

    public static string CreateSecret() => SecretPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>
    /// Makes one delivery attempt. HTTP and network errors are returned, not thrown. The response body is not read.
    /// </summary>
    internal async Task<WebhookAttempt> SendAsync(
        Webhook hook,
        WebhookDelivery delivery,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        // Validate the URL again, because the settings may have changed since the webhook was registered.
        var result = options.Value.IsUrlAllowed(hook.Url)
            ? await PostAsync(hook, delivery, now, cancellationToken)
            : OutboundFailures.Address;
        return new(delivery.Id, ColumnTypes.ToTicks(now), result);
    }

    public void Dispose() => _http.Dispose();

    private async Task<string> PostAsync(
        Webhook hook,
        WebhookDelivery delivery,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var timestamp = now.ToUnixTimeSeconds();
        var signed = Encoding.UTF8.GetBytes($"{delivery.Id}.{timestamp}.{delivery.Body}");
        var signatures = hook.GetSecrets(now).Select(secret => Sign(secret, signed));
        using var request = new HttpRequestMessage(HttpMethod.Post, hook.Url)
        {
            Content = new StringContent(delivery.Body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Add("User-Agent", "Actors");
        request.Headers.Add("webhook-id", delivery.Id);
        request.Headers.Add("webhook-timestamp", $"{timestamp}");
        request.Headers.Add("webhook-signature", string.Join(' ', signatures));
        try
        {
            using var response = await _http.SendAsync(
                request,
                HttpCompletionOption.ResponseHeadersRead,
                cancellationToken
            );
            return $"{(int)response.StatusCode:000}";
        }
        catch (Exception exception)
            when (exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            return OutboundFailures.Classify(exception);
        }
    }

    private static string Sign(string secret, byte[] content)
    {
        var key = Convert.FromBase64String(secret[SecretPrefix.Length..]);
        return $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, content))}";
    }
}
