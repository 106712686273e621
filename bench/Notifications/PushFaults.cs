namespace Actors.Bench.Notifications;

/// <summary>
/// Sends three notifications to many users: one undisturbed, one during an outage of the push service, and one during
/// which the API process is killed. Meanwhile, it measures the latency of notifications to a single user.
/// </summary>
internal static class PushFaults
{
    private const int DefaultUserCount = 100_000;
    private static readonly TimeSpan s_outageDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_deliveryTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_singleSendInterval = TimeSpan.FromSeconds(1);
    private static readonly string[] s_settings = ["--Push:AllowPrivateEndpoints=true", "--Push:Http2Cleartext=true"];

    public static async Task RunAsync(string[] arguments)
    {
        var count = arguments is [var number] ? int.Parse(number, CultureInfo.InvariantCulture) : DefaultUserCount;
        await using var sink = new PushSink();
        await sink.StartAsync();
        await using var server = await ApiProcess.StartAsync(CancellationToken.None, s_settings);
        using var audience = new PushAudience(server, sink);
        await audience.SubscribeAsync(count);
        var users = Enumerable.Range(0, count).Select(PushAudience.GetUserId).ToList();

        await SendToAllAsync();
        await PrintDeliveryAsync("without a fault", sink, audience, count);

        await SendToAllAsync();
        await Poll.UntilAsync(() => sink.ReachedDeviceCount >= count / 10, CancellationToken.None);
        await server.KillAsync();
        await server.RestartAsync(CancellationToken.None, s_settings);
        await PrintDeliveryAsync("after a kill and a restart", sink, audience, count);

        await sink.StopAsync();
        await SendToAllAsync();
        await Task.Delay(s_outageDuration, TimeProvider.System);
        await sink.StartAsync();
        await PrintDeliveryAsync("after a minute without the push service", sink, audience, count);

        Task SendToAllAsync()
        {
            sink.ResetCounters(count);
            return audience.SendNotificationAsync(
                new
                {
                    users,
                    origin = "bench",
                    summary = "Closed on Monday",
                }
            );
        }
    }

    /// <summary>Sends one notification per second, each to a new user, until the large delivery is complete.</summary>
    private static async Task PrintDeliveryAsync(string what, PushSink sink, PushAudience audience, int count)
    {
        var began = Stopwatch.GetTimestamp();
        var latencies = new List<double>();
        do
        {
            latencies.Add(await MeasureSingleSendAsync(sink, audience));
            await Task.Delay(s_singleSendInterval, TimeProvider.System);
        } while (sink.ReachedDeviceCount < count && Stopwatch.GetElapsedTime(began) < s_deliveryTimeout);

        var took = Stopwatch.GetElapsedTime(began, sink.LastArrivalAt);
        Console.WriteLine(
            $"{what}: {sink.ReachedDeviceCount} of {count} delivered in {took.TotalSeconds:0.0} s, "
                + $"{sink.DuplicateCount} of them twice"
        );
        Console.WriteLine($"  {latencies.Count} messages to one user meanwhile: {LatencySamples.From(latencies)}");
        if (sink.ReachedDeviceCount < count)
        {
            Environment.ExitCode = 1;
        }
    }

    private static async Task<double> MeasureSingleSendAsync(PushSink sink, PushAudience audience)
    {
        var user = $"single-{Guid.NewGuid():n}";
        await audience.SubscribeAsync(user, sink.GetEndpoint(user));
        var began = Stopwatch.GetTimestamp();
        await audience.SendNotificationAsync(
            new
            {
                user,
                origin = "bench",
                summary = "Your permit is ready",
            }
        );
        using var timeout = new CancellationTokenSource(s_deliveryTimeout);
        while (sink.GetArrivalTime(user) is null)
        {
            await Task.Delay(s_pollInterval, TimeProvider.System, timeout.Token);
        }

        return Stopwatch.GetElapsedTime(began, sink.GetArrivalTime(user)!.Value).TotalMilliseconds;
    }
}
