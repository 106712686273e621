namespace Actors.Printing;

/// <summary>
/// Pairs a kiosk that has no API token yet. The kiosk displays a pairing code, which is the grain's key, and staff
/// confirm that code and name the terminal.
/// </summary>
[Alias("actors.printing.pairing"), Orleans.CodeGeneration.Version(1)]
public interface IPairingGrain : IGrainWithStringKey
{
    /// <summary>Reserves the pairing code for a kiosk. Returns false if another kiosk holds it.</summary>
    /// <param name="kiosk">The hash of the kiosk's secret.</param>
    [Alias("open"), Idempotent]
    Task<bool> OpenAsync(string kiosk, DateTimeOffset until);

    /// <summary>Confirms the kiosk and names its terminal. Returns false if no kiosk holds the code.</summary>
    [Alias("confirm"), AtMostOnce]
    Task<bool> ConfirmAsync(string name);

    /// <summary>Confirms like <see cref="ConfirmAsync"/>, and records the API token's creator and expiry.</summary>
    [Alias("confirm-by"), AtMostOnce]
    Task<bool> ConfirmByAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt);

    /// <summary>Returns the pairing state. A confirmed pairing is returned only once, which frees the code.</summary>
    /// <param name="kiosk">The hash of the kiosk's secret.</param>
    [Alias("claim"), AtMostOnce]
    Task<PairingState> ClaimAsync(string kiosk);
}
