using Actors.Http;
using Actors.Webhooks;

namespace Actors.Tallying.Sources;

/// <summary>
/// Sends requests to pretix. Like webhooks, it connects only to public addresses and to
/// <see cref="WebhookOptions.InternalHosts"/>, and follows no redirects.
/// </summary>
internal sealed class PretixHttp(OutboundConnections outbound, IOptions<WebhookOptions> options, TimeProvider time)
    : IDisposable
{
    /// <summary>Enough for <see cref="PretixPage.MaxTickets"/> tickets.</summary>
    internal const int MaxResponseBytes = 16 * 1_024 * 1_024;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    private readonly PretixRateLimiter _limiter = new(time);
    private readonly HttpClient _http = new(
        outbound.CreateGuardedHandler(options.Value.IsInternalHost, handler => handler.ActivityHeadersPropagator = null)
    )
    {
        Timeout = s_timeout,
        MaxResponseContentBufferSize = MaxResponseBytes,
    };

    /// <summary>Sends a request as a device, within its rate limit.</summary>
    public async Task<PretixResponse> SendAsync(
        ShopAccess access,
        PretixRequest request,
        CancellationToken cancellationToken
    )
    {
        var device = $"{access.Address} {access.Account} {access.DeviceId}";
        _limiter.ThrowIfPaused(device);
        // A self-hosted pretix has no rate limit.
        if (!options.Value.IsInternalHost(new Uri(access.Address).IdnHost))
        {
            await Task.Delay(_limiter.Reserve(device), time, cancellationToken);
        }

        var response = await SendAsync(access.Address, access.Token, request, cancellationToken);
        if (response.RetryAfter is { } pause)
        {
            _limiter.Pause(device, pause);
        }

        return response;
    }

    /// <summary>Returns the response, whatever its status, and throws if there is none.</summary>
    public async Task<PretixResponse> SendAsync(
        string address,
        string? token,
        PretixRequest request,
        CancellationToken cancellationToken
    )
    {
        // The settings may have changed since the shop was connected.
        if (!options.Value.IsUrlAllowed(address))
        {
            throw new ShopException(ShopFailure.AddressRefused);
        }

        using var message = request.ToMessage(address, token);
        try
        {
            using var response = await _http.SendAsync(message, cancellationToken);
            return await PretixResponse.ReadAsync(response, time.GetUtcNow(), cancellationToken);
        }
        catch (HttpRequestException exception)
            when (exception.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw new ShopException(ShopFailure.InvalidAnswer, innerException: exception);
        }
        catch (Exception exception)
            when (exception is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            var failure = OutboundFailures.Classify(exception) switch
            {
                OutboundFailures.ProxyUnreachable => ShopFailure.ProxyUnreachable,
                OutboundFailures.ProxyAuthentication => ShopFailure.ProxyAuthentication,
                OutboundFailures.ProxyRefused => ShopFailure.ProxyRefused,
                OutboundFailures.Tls => ShopFailure.Tls,
                _ => ShopFailure.Unreachable,
            };
            throw new ShopException(failure, innerException: exception);
        }
    }

    public void Dispose() => _http.Dispose();
}
