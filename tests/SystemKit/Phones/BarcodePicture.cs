namespace Actors.SystemKit;

/// <summary>A barcode to hold in front of a <see cref="CameraPhone"/>.</summary>
/// <param name="RowsJson">A JSON array with one string per row of modules, in which # is a dark module.</param>
public sealed record BarcodePicture(string RowsJson)
{
    /// <summary>Encodes texts, each in a format of ZXing, such as QRCode or Code128.</summary>
    public static async Task<BarcodePicture[]> EncodeAsync(
        IEnumerable<(string Format, string Text)> barcodes,
        CancellationToken cancellationToken
    )
    {
        var (exitCode, output) = await Node.RunAsync(
            "web/tests/kit/write-barcodes.mjs",
            [.. barcodes.SelectMany(barcode => new[] { barcode.Format, barcode.Text })],
            cancellationToken
        );
        if (exitCode != 0)
        {
            throw new InvalidOperationException(output);
        }

        return [.. output.Split('\n').Select(line => new BarcodePicture(line))];
    }
}
