namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Reads a <see cref="LogReceipt"/> that names an event, but no device and no sync. Version 2.2 issued these, and a
/// phone keeps its receipt until it next synchronises.
/// </summary>
internal static class EventOnlyReceipt
{
    /// <summary>Returns the receipt, or null if the signature is wrong.</summary>
    /// <remarks>The device was online after the event had been received, so that time stands for its sync.</remarks>
    public static LogReceipt? Read(Guid eventId, DateTimeOffset receivedAt, string signature, CertificateSecret secret)
    {
        var statement = string.Create(CultureInfo.InvariantCulture, $"{eventId:N}.{receivedAt.UtcTicks}");
        return SecretText.AreEqual(secret.SignReceipt(statement), signature)
            ? new LogReceipt(eventId, receivedAt, Device: null, SyncedAt: receivedAt)
            : null;
    }
}
