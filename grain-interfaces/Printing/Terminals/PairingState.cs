namespace Actors.Printing;

/// <summary>The state of a kiosk's pairing.</summary>
/// <param name="IsKnown">False if the pairing code has expired or belongs to another kiosk.</param>
/// <param name="Name">The terminal's name, or null until staff confirm the pairing.</param>
/// <param name="ConfirmedBy">The staff member who confirmed the pairing, or null.</param>
/// <param name="TokenExpiresAt">When the kiosk's API token must expire, or null if it never expires.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.pairing-info")]
public sealed record PairingState(
    bool IsKnown,
    string? Name,
    string? ConfirmedBy = null,
    DateTimeOffset? TokenExpiresAt = null
);
