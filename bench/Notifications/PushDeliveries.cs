namespace Actors.Bench.Notifications;

/// <summary>
/// Sends two notifications to 100,000 users after a restart, and measures the CPU time and the bytes written per push.
/// Meanwhile, it measures the latency of notifications to a single user. The Web Push library alone, and the commit in
/// <c>ACTORS_BASELINE</c>, send as many pushes in the same run.
/// </summary>
/// <remarks>
/// The argument <c>outage</c> adds a notification during a one-minute outage of the push service. <c>kill</c> adds one
/// during which the API process is killed. <c>limit</c> runs the API process with 512 MB of memory.
/// </remarks>
internal static class PushDeliveries
{
    private const int DefaultUserCount = 100_000;
    private const int AcceptanceRounds = 5;
    private const int Rounds = 3;
    private const int LimitMegabytes = 512;
    private static readonly TimeSpan s_outageDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_deliveryTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan s_singleSendInterval = TimeSpan.FromSeconds(1);

    private static readonly string[] s_settings = ["--Push:AllowPrivateEndpoints=true", "--Push:Http2Cleartext=true"];

    public static async Task RunAsync(string[] arguments)
    {
        var users =
            arguments is [var number, ..] && char.IsAsciiDigit(number[0])
                ? int.Parse(number, CultureInfo.InvariantCulture)
                : DefaultUserCount;
        var isLimited = arguments.Contains("limit", StringComparer.Ordinal);
        using var limit = isLimited ? new MemoryLimit(LimitMegabytes) : null;
        Console.WriteLine($"{users} users, {limit?.Description ?? "without a memory limit"}");
        var folder = Environment.GetEnvironmentVariable("ACTORS_BASELINE");
        await using var baseline = folder is null ? null : await InstallAsync(folder, limit);
        await using var current = await InstallAsync(publishFolder: null, limit);
        (string Name, ApiProcess Server)[] versions = baseline is null
            ? [("this commit", current)]
            : [("baseline", baseline), ("this commit", current)];
        try
        {
            await MeasureAsync(versions, users, arguments);
        }
        catch
        {
            await Console.Error.WriteLineAsync($"The API processes printed:\n{baseline?.Output}\n{current.Output}");
            throw;
        }
    }

    /// <summary>Returns a stopped process. Only one version runs at a time, so they can share the memory limit.</summary>
    private static async Task<ApiProcess> InstallAsync(string? publishFolder, MemoryLimit? limit)
    {
        var server = await ApiProcess.StartWithLauncherAsync(
            limit?.Launcher ?? [],
            publishFolder,
            CancellationToken.None,
            s_settings
        );
        await server.StopAsync();
        return server;
    }

    private static async Task MeasureAsync((string Name, ApiProcess Server)[] versions, int users, string[] arguments)
    {
        await using var sink = new PushSink();
        await sink.StartAsync();
        foreach (var (_, server) in versions)
        {
            await server.RestartAsync(CancellationToken.None, s_settings);
            using var audience = new PushAudience(server, sink);
            await audience.SubscribeAsync(users);
            await server.StopAsync();
        }

        // The versions take turns, because the speed of a shared machine changes from minute to minute.
        var everybody = Enumerable.Range(0, users).Select(PushAudience.GetUserId).ToList();
        for (var round = 1; round <= Rounds; round++)
        {
            await PushLibrary.MeasureInNewProcessAsync(sink, users);
            foreach (var (name, server) in versions)
            {
                // A warning is usually the first large message after a start, when no user is in memory.
                Console.WriteLine($"{name}, round {round}");
                await server.RestartAsync(CancellationToken.None, s_settings);
                using var audience = new PushAudience(server, sink);
                await MeasureDeliveryAsync(
                    "first message after a start",
                    server,
                    sink,
                    audience,
                    everybody,
                    down: null
                );
                await MeasureDeliveryAsync("second message", server, sink, audience, everybody, down: null);
                if (round == Rounds)
                {
                    await MeasureAcceptanceAndFaultsAsync(server, sink, audience, everybody, arguments);
                }

                await server.StopAsync();
            }
        }
    }

    private static async Task MeasureAcceptanceAndFaultsAsync(
        ApiProcess server,
        PushSink sink,
        PushAudience audience,
        List<string> users,
        string[] arguments
    )
    {
        var accepted = LatencySamples.From(await MeasureAcceptanceAsync(audience, users));
        Console.WriteLine(
            $"  from POST /api/notifications to its 202: {accepted.Percentile(0.5):0} ms at the median of "
                + $"{AcceptanceRounds}, {accepted.Percentile(1):0} at most"
        );
        if (arguments.Contains("outage", StringComparer.Ordinal))
        {
            var what = $"after {s_outageDuration.TotalSeconds:0} s without the push service";
            await MeasureDeliveryAsync(what, server, sink, audience, users, s_outageDuration);
        }

        if (arguments.Contains("kill", StringComparer.Ordinal))
        {
            await MeasureKillAsync(server, sink, audience, users);
        }
    }

    /// <summary>
    /// Kills the API process (kill -9) after a tenth of the deliveries, restarts it, and counts lost and duplicate
    /// messages.
    /// </summary>
    private static async Task MeasureKillAsync(
        ApiProcess server,
        PushSink sink,
        PushAudience audience,
        List<string> users
    )
    {
        sink.ResetCounters(users.Count);
        await audience.SendNotificationAsync(
            new
            {
                users,
                origin = "bench",
                summary = "Open again on Tuesday",
            }
        );
        using var deadline = new CancellationTokenSource(s_deliveryTimeout);
        await UntilAsync(users.Count / 10);
        await server.KillAsync();
        var before = sink.ReachedDeviceCount;
        var began = Stopwatch.GetTimestamp();
        await server.RestartAsync(deadline.Token, s_settings);
        await UntilAsync(users.Count);
        Console.WriteLine(
            $"  killed after {before} deliveries: {sink.ReachedDeviceCount} of {users.Count} delivered "
                + $"{Stopwatch.GetElapsedTime(began, sink.LastArrivalAt).TotalSeconds:0.0} s later, {sink.DuplicateCount} of them "
                + "twice"
        );

        async Task UntilAsync(int count)
        {
            while (sink.ReachedDeviceCount < count && !deadline.IsCancellationRequested)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System);
            }
        }
    }

    /// <summary>
    /// Measures how long the API takes to accept a notification. The notification is scheduled for next year, so that
    /// no deliveries run during the measurement.
    /// </summary>
    private static async Task<List<double>> MeasureAcceptanceAsync(PushAudience audience, List<string> users)
    {
        var times = new List<double>();
        for (var i = 0; i <= AcceptanceRounds; i++)
        {
            var began = Stopwatch.GetTimestamp();
            await audience.SendNotificationAsync(
                new
                {
                    users,
                    origin = "bench",
                    summary = "Closed on Monday",
                    validFrom = TimeProvider.System.GetUtcNow().AddDays(365),
                }
            );
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        // Skip the first request, because its time includes JIT compilation.
        return [.. times.Skip(1)];
    }

    private static async Task MeasureDeliveryAsync(
        string what,
        ApiProcess server,
        PushSink sink,
        PushAudience audience,
        List<string> users,
        TimeSpan? down
    )
    {
        var before = ProcessUsage.Read(server.ProcessId);
        sink.ResetCounters(users.Count);
        if (down is not null)
        {
            await sink.StopAsync();
        }

        var began = Stopwatch.GetTimestamp();
        await audience.SendNotificationAsync(
            new
            {
                users,
                origin = "bench",
                summary = "Closed on Monday",
                body = "The counter is closed on Monday. It opens again on Tuesday at nine.",
            }
        );
        var accepted = Stopwatch.GetElapsedTime(began);
        if (down is { } wait)
        {
            await Task.Delay(wait, TimeProvider.System);
            await sink.StartAsync();
            began = Stopwatch.GetTimestamp();
        }

        using var deadline = new CancellationTokenSource(s_deliveryTimeout);
        var singles = MeasureSingleSendsAsync(sink, audience, users.Count, deadline.Token);
        var peakMegabytes = 0L;
        while (sink.ReachedDeviceCount < users.Count && !deadline.IsCancellationRequested)
        {
            peakMegabytes = Math.Max(peakMegabytes, ProcessMemory.Read(server.ProcessId).Anonymous);
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        }

        var took = Stopwatch.GetElapsedTime(began, sink.LastArrivalAt);
        var used = ProcessUsage.Read(server.ProcessId).Since(before);
        var single = LatencySamples.From(await singles);
        Console.WriteLine(
            $"  {what}: {used.CpuTime.TotalMilliseconds / users.Count:0.00} ms of CPU and "
                + $"{used.BytesWritten / 1000.0 / users.Count:0.0} kB written per push, {peakMegabytes} MB anonymous"
        );
        Console.WriteLine(
            $"    202 after {accepted.TotalMilliseconds:0} ms; {sink.ReachedDeviceCount} of {users.Count} delivered in "
                + $"{took.TotalSeconds:0.0} s, {sink.DuplicateCount} of them twice"
        );
        Console.WriteLine(
            $"    {single.Count} messages to one user meanwhile: {single}, {single.Percentile(1):0} ms at most"
        );
    }

    /// <summary>Sends one notification per second, each to a new user, until the bulk delivery is complete.</summary>
    private static async Task<List<double>> MeasureSingleSendsAsync(
        PushSink sink,
        PushAudience audience,
        int others,
        CancellationToken deadline
    )
    {
        var times = new List<double>();
        while (sink.ReachedDeviceCount < others && !deadline.IsCancellationRequested)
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
            while (sink.GetArrivalTime(user) is null && !deadline.IsCancellationRequested)
            {
                await Task.Delay(s_pollInterval, TimeProvider.System, deadline);
            }

            times.Add(
                Stopwatch.GetElapsedTime(began, sink.GetArrivalTime(user) ?? Stopwatch.GetTimestamp()).TotalMilliseconds
            );
            await Task.Delay(s_singleSendInterval, TimeProvider.System, CancellationToken.None);
        }

        return times;
    }
}
