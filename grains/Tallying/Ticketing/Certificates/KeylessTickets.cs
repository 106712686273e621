namespace Actors.Tallying.Ticketing;

/// <summary>
/// Recognises the tickets that were issued before campaigns had a secret. Their holders have a link to the QR code
/// without a key, and a short code that is a hash of the UUID alone.
/// </summary>
/// <remarks>
/// Every reader knows the UUIDs, so it could open those links too. Replacing such a ticket ends that, because the new
/// certificate has a link with a key.
/// </remarks>
public static class KeylessTickets
{
    /// <param name="shortCode">The certificate's stored short code, or null if it does not exist.</param>
    public static bool Includes(Guid certificate, string? shortCode) =>
        shortCode == ShortCode.FromHash(SHA256.HashData(Encoding.UTF8.GetBytes($"actors-code:{certificate:D}")));
}
