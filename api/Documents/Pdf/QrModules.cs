using QRCoder;

namespace Actors.Api.Pdf;

/// <summary>The dark modules of a QR code as horizontal bars, for drawing it as a vector graphic.</summary>
/// <param name="Size">The number of modules on each side, including the quiet zone.</param>
public sealed record QrModules(int Size, IReadOnlyList<(int X, int Y, int Length)> Bars)
{
    public static QrModules Encode(string text)
    {
        using var code = QRCodeGenerator.GenerateQrCode(text, QrImage.ErrorCorrection);
        var bars = new List<(int X, int Y, int Length)>();
        foreach (var (y, row) in code.ModuleMatrix.Index())
        {
            // Each row ends in the quiet zone, so no bar is left open.
            var length = 0;
            for (var x = 0; x < row.Length; x++)
            {
                if (row[x])
                {
                    length++;
                }
                else if (length > 0)
                {
                    bars.Add((x - length, y, length));
                    length = 0;
                }
            }
        }

        return new QrModules(code.ModuleMatrix.Count, bars);
    }
}
