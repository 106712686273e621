namespace Actors.Printing;

/// <summary>The persistent state of a kiosk that is waiting for its API token.</summary>
[GenerateSerializer, Alias("actors.printing.paired-kiosk")]
internal sealed class PendingPairing
{
    /// <summary>The hash of the kiosk's secret.</summary>
    [Id(0)]
    public string Kiosk { get; set; } = "";

    /// <summary>When the pairing code expires.</summary>
    [Id(1)]
    public DateTimeOffset Until { get; set; }

    /// <summary>The terminal's name, or null until staff confirm the pairing.</summary>
    [Id(2)]
    public string? Name { get; set; }

    /// <summary>The staff member who confirmed the pairing.</summary>
    [Id(3)]
    public string? ConfirmedBy { get; set; }

    /// <summary>When the kiosk's API token must expire, or null for never.</summary>
    [Id(4)]
    public DateTimeOffset? TokenExpiresAt { get; set; }
}
