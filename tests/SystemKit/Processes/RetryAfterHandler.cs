namespace Actors.SystemKit;

/// <summary>Repeats a request that was answered with 503 and a <c>Retry-After</c> header.</summary>
internal sealed class RetryAfterHandler() : DelegatingHandler(new SocketsHttpHandler())
{
    private const int MaxAttempts = 5;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var response = await base.SendAsync(request, cancellationToken);
            var isUnavailable = response.StatusCode is HttpStatusCode.ServiceUnavailable;
            if (!isUnavailable || attempt == MaxAttempts || response.Headers.RetryAfter?.Delta is not { } delay)
            {
                return response;
            }

            response.Dispose();
            await Task.Delay(delay, TimeProvider.System, cancellationToken);
        }
    }
}
