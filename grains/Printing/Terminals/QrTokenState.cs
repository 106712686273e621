namespace Actors.Printing;

/// <summary>The persistent reservation of a QR token by a terminal.</summary>
[GenerateSerializer, Alias("actors.printing.qr-token-state")]
internal sealed class QrTokenState
{
    [Id(0)]
    public string Terminal { get; set; } = "";

    [Id(1)]
    public DateTimeOffset Until { get; set; }
}
