namespace Actors.SystemKit;

/// <summary>
/// Does what a 503 with Retry-After asks of every caller: the same again a little later. Servers on a machine that stood still
/// have lost their leases, and say so.
/// </summary>
internal sealed class PatientHandler() : DelegatingHandler(new SocketsHttpHandler())
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            if (answer is not { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null }
                || TimeProvider.System.GetElapsedTime(started) > Patience)
            {
                return answer;
            }

            answer.Dispose();
            await Task.Delay(Pause, TimeProvider.System, cancellationToken);
        }
    }
}
