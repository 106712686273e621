namespace Actors.Api.Tallying.Doors;

/// <summary>
/// States that an event was in the scan log. A client returns it with its next sync. If the event is gone by then, the
/// database was replaced by an older copy. The receipt is signed, so that a reader cannot raise a false alarm.
/// </summary>
internal sealed record LogReceipt(Guid EventId, DateTimeOffset ReceivedAt)
{
    public string Format(CertificateSecret secret)
    {
        var statement = string.Create(CultureInfo.InvariantCulture, $"{EventId:N}.{ReceivedAt.UtcTicks}");
        return $"{statement}.{secret.SignReceipt(statement)}";
    }

    /// <summary>Returns the receipt, or null if the text is malformed or was not signed with this secret.</summary>
    public static LogReceipt? Parse(string text, CertificateSecret secret)
    {
        if (
            text.Split('.', 4) is not [var id, var time, _]
            || !Guid.TryParseExact(id, "N", out var eventId)
            || !long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks)
            || ticks > DateTimeOffset.MaxValue.UtcTicks
        )
        {
            return null;
        }

        var receipt = new LogReceipt(eventId, new DateTimeOffset(ticks, TimeSpan.Zero));
        return SecretText.AreEqual(receipt.Format(secret), text) ? receipt : null;
    }
}
