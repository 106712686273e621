using System.Diagnostics.Metrics;
using System.Net;
using Actors.Silo.Hosting;
using Microsoft.AspNetCore.Builder;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Publishes gauges for this process's clock and free disk space. Also serves /metrics on the address in
/// <c>Prometheus:Listen</c>, which is separate from the API's public address.
/// </summary>
internal sealed class ProcessMetrics(
    IServiceProvider services,
    IMeterFactory meters,
    ProcessHeartbeat heartbeat,
    PrometheusOptions options,
    TimeProvider time
) : IHostedLifecycleService, IDisposable
{
    private IDisposable? _listener;

    /// <summary>
    /// Creates the gauges and starts serving /metrics. This runs before the other hosted services start, because they
    /// may wait a long time for a silo.
    /// </summary>
    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("Actors.Process");
        var started = time.GetUtcNow().ToUnixTimeSeconds();
        meter.CreateObservableGauge(
            "actors.process.start_time",
            () => started,
            "s",
            "The start time of the process, in Unix seconds."
        );
        meter.CreateObservableGauge(
            "actors.process.time",
            () => time.GetUtcNow().ToUnixTimeMilliseconds() / 1e3,
            "s",
            "The current time on the process's clock, in Unix seconds."
        );
        meter.CreateObservableGauge(
            "actors.disk.free",
            ReadFreeBytes,
            "By",
            "The free space on the disk that holds the data folder, if the process has one."
        );
        if (options.Listen is { } listen)
        {
            var handler = new ApplicationBuilder(services).UseOpenTelemetryPrometheusScrapingEndpoint().Build();
            _listener = await InternalListener.StartAsync(
                services,
                "Prometheus:Listen",
                kestrel => kestrel.Listen(IPEndPoint.Parse(listen)),
                handler
            );
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _listener?.Dispose();

    private IEnumerable<Measurement<long>> ReadFreeBytes() =>
        heartbeat.GetProcessInfo().FreeBytes is { } free ? [new(free)] : [];
}
