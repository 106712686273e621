using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying.Doors;

/// <summary>Converts the pushes from a reader grain into SignalR messages for the reader's pages.</summary>
internal sealed class ReaderPushes(
    Guid reader,
    SyncDialect dialect,
    IGrainFactory grains,
    ReaderConfiguration configurations,
    TimeProvider time
) : IPushWriter
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>How long the reader's zone is cached. This limits the effect of a lost configuration push.</summary>
    private static readonly TimeSpan s_zoneLifetime = TimeSpan.FromSeconds(30);

    private static readonly SerializedHubMessage s_syncRequiredMessage = SerializeEvents(
        new EventsPush([], More: true),
        new SyncRecipient(Guid.Empty, Protocol2Dialect.Instance, OnlyZone: null)
    )!;

    /// <summary>
    /// The SignalR messages for each push. All readers of a campaign receive the same push, so it is serialised once
    /// for protocol 2, and once for each zone that has clients of protocol 1.
    /// </summary>
    private static readonly ConditionalWeakTable<
        EventsPush,
        ConcurrentDictionary<SyncRecipient, SerializedHubMessage?>
    > s_serializedPushes = [];

    private int _pendingConfigurationChanges;
    private volatile CachedZone? _zone;

    public int ProtocolVersion => dialect.Protocol;

    public SerializedHubMessage? ReloadMessage => s_syncRequiredMessage;

    public async ValueTask<SerializedHubMessage?> SerializeAsync(Push push) =>
        push switch
        {
            EventsPush events => GetSharedMessage(events, dialect.ListsAllZones ? null : await GetZoneAsync()),
            ConflictPush { Conflict: var conflict } => HubMessages.CreateObjectInvocation("Conflict", json =>
            {
                json.WriteString("event", conflict.EventId);
                json.WriteString("certificate", conflict.CertificateId);
                SyncResponseWriter.WriteFirstScan(json, conflict.First, reader);
            }),
            CountersPush { Counters: var counters } => HubMessages.CreateObjectInvocation("Counters", json =>
                SyncResponseWriter.WriteCounters(json, counters, dialect)
            ),
            ConfigurationPush => await LoadConfigurationAsync(),
            _ => null,
        };

    private SerializedHubMessage? GetSharedMessage(EventsPush push, string? onlyZone) =>
        s_serializedPushes
            .GetValue(push, static _ => new(concurrencyLevel: 1, capacity: 2))
            .GetOrAdd(
                new SyncRecipient(Guid.Empty, dialect, onlyZone),
                static (recipient, events) => SerializeEvents(events, recipient),
                push
            );

    /// <summary>Serialises a push of scan events. Returns null if it has nothing for the recipient.</summary>
    /// <remarks>
    /// The <c>cursor</c> property is left empty on purpose: pushes can be lost, so a page that advanced its cursor from
    /// a push could miss events.
    /// </remarks>
    private static SerializedHubMessage? SerializeEvents(EventsPush push, SyncRecipient recipient)
    {
        if (!push.More && push.Events.All(logged => recipient.Dialect.GetListedType(logged, recipient) is null))
        {
            return null;
        }

        return HubMessages.CreateObjectInvocation("Events", json =>
        {
            json.WriteString("cursor", "");
            json.WriteBoolean("more", push.More);
            SyncResponseWriter.WriteEvents(json, push.Events, recipient);
        });
    }

    private async ValueTask<string> GetZoneAsync()
    {
        if (_zone is { } cached && time.GetElapsedTime(cached.LoadedAt) < s_zoneLifetime)
        {
            return cached.Id;
        }

        var zone = (await grains.GetReaderGrain(reader).GetAsync())?.ZoneId ?? Zone.MainId;
        _zone = new CachedZone(zone, time.GetTimestamp());
        return zone;
    }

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
                _zone = opened is null ? null : new CachedZone(opened.ZoneId, time.GetTimestamp());

                // If the reader is no longer valid, tell the page to sync. The API then rejects the sync, which is how
                // the page finds out.
                var configuration = opened is null
                    ? s_syncRequiredMessage
                    : HubMessages.CreateInvocation("Configuration", await configurations.CreateAsync(opened));
                if (Interlocked.CompareExchange(ref _pendingConfigurationChanges, 0, seen) == seen)
                {
                    return configuration;
                }
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                // Retry after the delay.
            }
            catch
            {
                // Otherwise every later change would wait for this call.
                Volatile.Write(ref _pendingConfigurationChanges, 0);
                throw;
            }

            await Task.Delay(s_retryDelay, TimeProvider.System);
        }
    }

    private sealed record CachedZone(string Id, long LoadedAt);
}
