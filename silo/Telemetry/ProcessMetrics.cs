using System.Diagnostics.Metrics;
using System.Net;
using Actors.Silo.Hosting;
using Microsoft.AspNetCore.Builder;

namespace Actors.Silo.Telemetry;

/// <summary>The gauges that every process has, and /metrics at <c>Prometheus:Listen</c>, which is never the public address.</summary>
internal sealed class ProcessMetrics(
    IServiceProvider services,
    IMeterFactory meters,
    ProcessHeartbeat self,
    PrometheusOptions options,
    TimeProvider time
) : IHostedLifecycleService, IDisposable
{
    private IDisposable? _listener;

    /// <summary>Before the other services start, which may wait long for silos.</summary>
    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        var (meter, started) = (meters.Create("Actors.Process"), time.GetUtcNow().ToUnixTimeSeconds());
        meter.CreateObservableGauge(
            "actors.process.start_time",
            () => started,
            "s",
            "When this process started, since 1970."
        );
        meter.CreateObservableGauge(
            "actors.process.time",
            () => time.GetUtcNow().ToUnixTimeMilliseconds() / 1e3,
            "s",
            "Its clock, since 1970."
        );
        meter.CreateObservableGauge(
            "actors.disk.free",
            ReadFreeBytes,
            "By",
            "Room on the disk of its data folder, if it has one."
        );
        if (options.Listen is { } listen)
        {
            var answer = new ApplicationBuilder(services).UseOpenTelemetryPrometheusScrapingEndpoint().Build();
            _listener = await InternalListener.StartAsync(
                services,
                "Prometheus:Listen",
                kestrel => kestrel.Listen(IPEndPoint.Parse(listen)),
                answer
            );
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _listener?.Dispose();

    private IEnumerable<Measurement<long>> ReadFreeBytes() => self.Describe().FreeBytes is { } free ? [new(free)] : [];
}
