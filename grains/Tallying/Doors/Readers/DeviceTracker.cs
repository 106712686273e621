namespace Actors.Tallying.Doors;

/// <summary>
/// Notices that a reader's link has moved to another device, whose syncs would otherwise hide that the first one is
/// offline. Each reader grain has its own.
/// </summary>
internal sealed class DeviceTracker(CampaignStore campaigns, ITallyLog tallyLog)
{
    private const int MaxAwaitedDevices = 8;

    /// <summary>Two devices that are both online take turns faster than this.</summary>
    private static readonly TimeSpan s_minSilence = TimeSpan.FromMinutes(2);

    private Task<ReaderContact?> _storedContact = Task.FromResult<ReaderContact?>(null);
    private DateTimeOffset _lastSeenAt;

    /// <summary>The device that last synced with this activation, or null.</summary>
    public Guid? LastDevice { get; private set; }

    public static bool IsAwaited(ReaderInfo reader, Guid device) =>
        reader.AwaitedDevices?.Select(awaited => awaited.Id).Contains(device) is true;

    /// <summary>Starts to read the last contact, before a new one overwrites it.</summary>
    public void BeginLoad(ReaderInfo reader) => _storedContact = TryLoadAsync(reader);

    /// <summary>Records a sync, and returns the reader with its awaited devices. Usually, that is the same object.</summary>
    /// <param name="hasSentAll">Whether the device has no scans left.</param>
    public async ValueTask<ReaderInfo> TrackAsync(ReaderInfo reader, Guid device, bool hasSentAll, DateTimeOffset now)
    {
        var previous = LastDevice;
        var seenAt = _lastSeenAt;
        if (previous is null && await _storedContact is { } stored)
        {
            previous = stored.Device;
            seenAt = stored.At;
        }

        var awaited = reader.AwaitedDevices ?? [];
        if (IsAwaited(reader, device) && hasSentAll)
        {
            reader = reader with { AwaitedDevices = Array.FindAll(awaited, other => other.Id != device) };
        }
        else if (
            previous is { } silent
            && silent != device
            && now - seenAt >= s_minSilence
            && !IsAwaited(reader, device)
            && !IsAwaited(reader, silent)
        )
        {
            var wasInUse = await tallyLog.FindLastSyncAsync(reader.Id) is not null;
            var added = new AwaitedDevice(silent, new TimeWindow(seenAt, now), wasInUse);
            reader = reader with { AwaitedDevices = [.. awaited.TakeLast(MaxAwaitedDevices - 1), added] };
        }

        LastDevice = device;
        _lastSeenAt = now;
        return reader;
    }

    private async Task<ReaderContact?> TryLoadAsync(ReaderInfo reader)
    {
        try
        {
            return await campaigns.FindContactAsync(reader.Campaign, reader.Id);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The reader must keep working. Only a warning can be missed.
            return null;
        }
    }
}
