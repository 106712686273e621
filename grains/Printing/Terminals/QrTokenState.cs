namespace Actors.Printing;

/// <summary>The persistent reservation of a QR token by a terminal.</summary>
[GenerateSerializer, Alias("actors.printing.qr-token-state")]
internal sealed class QrTokenState
{
    /// <summary>The ID of the terminal that reserved the QR token.</summary>
    [Id(0)]
    public string Terminal { get; set; } = "";

    /// <summary>When the reservation expires.</summary>
    [Id(1)]
    public DateTimeOffset Until { get; set; }
}
