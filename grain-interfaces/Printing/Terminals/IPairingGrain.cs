namespace Actors.Printing;

/// <summary>
/// Pairs a kiosk that has no API token yet. The kiosk displays a pairing code, and staff enter that code together with
/// a name for the terminal. The grain's key is the pairing code.
/// </summary>
[Alias("actors.printing.pairing")]
public interface IPairingGrain : IGrainWithStringKey
{
    /// <summary>Reserves the pairing code for a kiosk. Returns false if another kiosk holds it.</summary>
    /// <param name="kioskSecretHash">The hash of the kiosk's secret.</param>
    [Alias("open"), Idempotent]
    Task<bool> ReserveCodeAsync(string kioskSecretHash, DateTimeOffset until);

    /// <summary>
    /// Confirms the pairing, and records the terminal's name, who confirmed it, and when the kiosk's API token must
    /// expire. Returns false if no kiosk holds the code.
    /// </summary>
    [Alias("confirm-by"), AtMostOnce]
    Task<bool> ConfirmAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt);

    /// <summary>
    /// Returns the pairing's state to the kiosk that polls for it. A confirmed pairing is returned only once, and is
    /// then deleted.
    /// </summary>
    /// <param name="kioskSecretHash">The hash of the kiosk's secret.</param>
    [Alias("claim"), AtMostOnce]
    Task<PairingState> PollAndConsumeAsync(string kioskSecretHash);
}
