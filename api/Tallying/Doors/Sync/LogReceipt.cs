namespace Actors.Api.Tallying.Doors;

/// <summary>
/// A signed statement that a device returns with its next sync. It says two things:
/// <list type="bullet">
/// <item>An event was in the scan log. If it is gone by then, the database was replaced by an older copy.</item>
/// <item>The device had sent all its scans at a time, whatever other devices do with the same link.</item>
/// </list>
/// </summary>
/// <param name="EventId">The newest event that the device has been sent, or an empty UUID.</param>
/// <param name="Device">A random ID that the device's receipts share. See also <see cref="EventOnlyReceipt"/>.</param>
/// <param name="SyncedAt">When the device last finished an upload, or else got its first receipt.</param>
internal sealed record LogReceipt(Guid EventId, DateTimeOffset ReceivedAt, Guid? Device, DateTimeOffset SyncedAt)
{
    /// <summary>Returns the receipt that replaces a device's previous one.</summary>
    /// <param name="previous">Null if the device has no valid receipt.</param>
    /// <param name="now">When the request arrived.</param>
    public static LogReceipt Renew(LogReceipt? previous, SyncRequest request, SyncOutcome outcome, DateTimeOffset now)
    {
        // A reorder event has no row of its own.
        var newest = outcome.Events?.Events.LastOrDefault(logged => logged.Type != TallyEventType.Reorder);
        var isFinished =
            request is { HasMoreScans: false, IsResent: false, UnsentScanCount: null or 0 }
            && outcome.Results.All(static result => result.IsConfirmed);
        return new LogReceipt(
            newest?.EventId ?? previous?.EventId ?? Guid.Empty,
            newest?.ReceivedAt ?? previous?.ReceivedAt ?? DateTimeOffset.MinValue,
            previous?.Device ?? Guid.NewGuid(),
            isFinished ? now : previous?.SyncedAt ?? now
        );
    }

    /// <remarks>The signature also covers the reader, so that a receipt is of no use with another link.</remarks>
    public string Format(CertificateSecret secret, Guid reader)
    {
        var statement = string.Create(
            CultureInfo.InvariantCulture,
            $"{EventId:N}.{ReceivedAt.UtcTicks}.{Device:N}.{SyncedAt.UtcTicks}"
        );
        return $"{statement}.{secret.SignReceipt($"{statement}.{reader:N}")}";
    }

    /// <summary>Returns the receipt, or null if the text is malformed or was not signed for this reader.</summary>
    public static LogReceipt? Parse(string text, CertificateSecret secret, Guid reader)
    {
        if (
            text.Split('.', 6) is not [var id, var received, .. var rest]
            || !Guid.TryParseExact(id, "N", out var eventId)
            || ParseTime(received) is not { } receivedAt
        )
        {
            return null;
        }

        if (rest is [var signature])
        {
            return EventOnlyReceipt.Read(eventId, receivedAt, signature, secret);
        }

        if (
            rest is not [var deviceId, var synced, _]
            || !Guid.TryParseExact(deviceId, "N", out var device)
            || ParseTime(synced) is not { } syncedAt
        )
        {
            return null;
        }

        var receipt = new LogReceipt(eventId, receivedAt, device, syncedAt);
        return SecretText.AreEqual(receipt.Format(secret, reader), text) ? receipt : null;
    }

    private static DateTimeOffset? ParseTime(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks)
        && ticks <= DateTimeOffset.MaxValue.UtcTicks
            ? new DateTimeOffset(ticks, TimeSpan.Zero)
            : null;
}
