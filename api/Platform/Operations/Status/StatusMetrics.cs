using System.Diagnostics.Metrics;

namespace Actors.Api.Operations;

/// <summary>Publishes the system status as gauges. A gauge whose value is unknown reports no measurement.</summary>
internal sealed class StatusMetrics(StatusService service, StatusPoller poller, IMeterFactory meters) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        AddGauge("actors.database.up", null, "1 if this process can read from and write to the database.", status =>
            [new(status is { Stored: not null, WriteProblem: null } ? 1 : 0)]
        );
        AddGauge("actors.grains.up", null, "1 if grain calls from this process succeed.", status =>
            [new(status.GrainsAnswer ? 1 : 0)]
        );
        AddGauge("actors.redis.up", null, "1 if this process can read the membership from Redis.", status =>
            status.Redis is { } redis ? [new(redis.Responds ? 1 : 0)] : []
        );
        AddGauge("actors.silos", null, "Silos with and without a recent heartbeat.", status =>
            status.Stored is null ? [] : CountSilos(status)
        );
        AddDatabaseGauge("actors.database.size", "By", "Size of the database.", stored => [new(stored.DatabaseBytes)]);
        AddDatabaseGauge(
            "actors.backup.time",
            "s",
            "Unix time of the last recorded backup, or 0 if there is none.",
            stored => [new(stored.LastBackup?.At.ToUnixTimeSeconds() ?? 0)]
        );
        AddDatabaseGauge(
            "actors.epoch.time",
            "s",
            "Unix time of the database's last failover or restore, or 0 if there has been none.",
            stored =>
                [new(stored.Epoch is { Reason: not EpochReason.Move } epoch ? epoch.StartedAt.ToUnixTimeSeconds() : 0)]
        );
        foreach (var gauge in service.Checks.SelectMany(check => check.Gauges))
        {
            AddDatabaseGauge(gauge.Name, null, gauge.Description, stored => [new(gauge.Read(stored))]);
        }

        AddQueueGauge("actors.queue.waiting", "Items that have not been sent yet.", queue => queue.Waiting);
        AddQueueGauge("actors.queue.retrying", "Items that have failed and will be retried.", queue => queue.Retrying);
        AddQueueGauge("actors.queue.overdue", "Items that were due more than 15 minutes ago.", queue => queue.Overdue);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static Measurement<long> CreateMeasurement(long value, string label, string text) =>
        new(value, new KeyValuePair<string, object?>(label, text));

    private static Measurement<long>[] CountSilos(StatusReport status)
    {
        var bySilence = status
            .Processes.Where(process => process.Role is not ProcessRole.Api)
            .ToLookup(process => process.HasMissedHeartbeatsAt(status.At));
        return
        [
            CreateMeasurement(bySilence[false].Count(), "state", "running"),
            CreateMeasurement(bySilence[true].Count(), "state", "silent"),
        ];
    }

    private void AddQueueGauge(string name, string description, Func<QueueInfo, long> count) =>
        AddDatabaseGauge(name, null, description, stored =>
            service
                .Checks.OfType<QueueStatusCheck>()
                .Select(check => CreateMeasurement(count(check.GetQueue(stored)), "queue", check.Name))
        );

    private void AddDatabaseGauge(
        string name,
        string? unit,
        string description,
        Func<StoredStatus, IEnumerable<Measurement<long>>> read
    ) => AddGauge(name, unit, description, status => status.Stored is { } stored ? read(stored) : []);

    private void AddGauge(
        string name,
        string? unit,
        string description,
        Func<StatusReport, IEnumerable<Measurement<long>>> read
    ) =>
        meters
            .Create("Actors.Status")
            .CreateObservableGauge(name, () => poller.Latest is { } status ? read(status) : [], unit, description);
}
