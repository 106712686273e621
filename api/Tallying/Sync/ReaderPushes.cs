using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying;

/// <summary>Converts the pushes from a reader grain into SignalR messages for the reader's pages.</summary>
internal sealed class ReaderPushes(Guid reader, IGrainFactory grains, TimeProvider time) : IPushWriter
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(500);
    private static readonly SerializedHubMessage s_syncRequiredMessage = SerializeEvents(
        new EventsPush([], More: true)
    );

    /// <summary>
    /// The SignalR message for each push. All readers of a campaign receive the same push, so it is serialised only
    /// once.
    /// </summary>
    private static readonly ConditionalWeakTable<EventsPush, SerializedHubMessage> s_serializedPushes = [];

    private int _pendingConfigurationChanges;

    public SerializedHubMessage? ReloadMessage => s_syncRequiredMessage;

    public async ValueTask<SerializedHubMessage?> SerializeAsync(Push push) =>
        push switch
        {
            EventsPush events => s_serializedPushes.GetValue(events, SerializeEvents),
            ConflictPush { Conflict: var conflict } => HubMessages.CreateObjectInvocation("Conflict", json =>
            {
                json.WriteString("event", conflict.EventId);
                json.WriteString("certificate", conflict.CertificateId);
                SyncResponseWriter.WriteFirstScan(json, conflict.First, reader);
            }),
            CountersPush { Counters: var counters } => HubMessages.CreateObjectInvocation("Counters", json =>
                SyncResponseWriter.WriteCounters(json, counters)
            ),
            ConfigurationPush => await LoadConfigurationAsync(),
            _ => null,
        };

    /// <summary>
    /// Serialises a push of scan events. The <c>cursor</c> property is left empty on purpose: pushes can be lost, so a
    /// page that advanced its cursor from a push could miss events.
    /// </summary>
    private static SerializedHubMessage SerializeEvents(EventsPush push) =>
        HubMessages.CreateObjectInvocation("Events", json =>
        {
            json.WriteString("cursor", "");
            json.WriteBoolean("more", push.More);
            SyncResponseWriter.WriteEvents(json, push.Events);
        });

    /// <summary>
    /// Builds the message with the reader's new configuration, or returns null if another call is already building it.
    /// Retries during an outage, because the page would not otherwise learn of the change.
    /// </summary>
    private async Task<SerializedHubMessage?> LoadConfigurationAsync()
    {
        if (Interlocked.Increment(ref _pendingConfigurationChanges) > 1)
        {
            // Another call is loading the configuration. It will see the higher count and load it again.
            return null;
        }

        while (true)
        {
            var seen = Volatile.Read(ref _pendingConfigurationChanges);
            try
            {
                var (opened, _) = await grains.FindValidReaderAsync(reader.ToString(), time);
                // If the reader is no longer valid, tell the page to sync. The API then rejects the sync, which is how
                // the page finds out.
                var configuration = opened is null
                    ? s_syncRequiredMessage
                    : HubMessages.CreateInvocation(
                        "Configuration",
                        await ReaderConfiguration.CreateAsync(opened, grains, time)
                    );
                if (Interlocked.CompareExchange(ref _pendingConfigurationChanges, 0, seen) == seen)
                {
                    return configuration;
                }
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                // Retry after the delay.
            }

            await Task.Delay(s_retryDelay, TimeProvider.System);
        }
    }
}
