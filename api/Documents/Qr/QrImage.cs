using System.Collections;
using System.Drawing;
using QRCoder;

namespace Actors.Api.Formats;

/// <summary>Renders a QR code as an image, with an optional text label below it.</summary>
public static class QrImage
{
    /// <summary>Level M gives larger modules than level Q, so cameras read more codes at the first try.</summary>
    public const QRCodeGenerator.ECCLevel ErrorCorrection = QRCodeGenerator.ECCLevel.M;

    private const int LabelMargin = 4;

    /// <summary>Pixels per QR module. At 300 dpi, a code with its label prints about 4 cm wide.</summary>
    private const int PixelsPerModule = 8;

    public static byte[] ToPng(string text, string? label)
    {
        using var code = Encode(text, label);
        using var picture = new PngByteQRCode(code);
        return picture.GetGraphic(PixelsPerModule);
    }

    /// <summary>Returns a PNG data URL for the <c>src</c> attribute of an image.</summary>
    public static string ToDataUrl(string text) =>
        $"data:image/png;base64,{Convert.ToBase64String(ToPng(text, label: null))}";

    public static string ToSvg(string text, string? label)
    {
        using var code = Encode(text, label);
        using var picture = new SvgQRCode(code);
        return picture.GetGraphic(
            PixelsPerModule,
            Color.Black,
            Color.White,
            drawQuietZones: true,
            SvgQRCode.SizingMode.ViewBoxAttribute
        );
    }

    /// <summary>Encodes text. Base45 text uses the compact alphanumeric mode.</summary>
    private static QRCodeData Encode(string text, string? label)
    {
        var code = QRCodeGenerator.GenerateQrCode(text, ErrorCorrection);
        if (label is not null)
        {
            code.ModuleMatrix = WithLabel(code.ModuleMatrix, label);
        }

        return code;
    }

    /// <summary>Adds the label below the code. The result is square because QRCoder's renderers require that.</summary>
    private static List<BitArray> WithLabel(List<BitArray> code, string label)
    {
        var width = label.Length * (LabelFont.Width + 1) - 1;
        var size = Math.Max(code.Count + LabelFont.Height + LabelMargin, width + (2 * LabelMargin));
        var rows = Enumerable.Range(0, size).Select(_ => new BitArray(size)).ToList();
        Draw((size - code.Count) / 2, 0, code.Count, code.Count, (x, y) => code[y][x]);
        for (var i = 0; i < label.Length; i++)
        {
            var character = label[i];
            Draw(
                (size - width) / 2 + i * (LabelFont.Width + 1),
                code.Count,
                LabelFont.Width,
                LabelFont.Height,
                (x, y) => LabelFont.IsDark(character, x, y)
            );
        }

        return rows;

        void Draw(int left, int top, int width, int height, Func<int, int, bool> isDark)
        {
            for (var y = 0; y < height; y++)
            {
                for (var x = 0; x < width; x++)
                {
                    rows[top + y][left + x] = isDark(x, y);
                }
            }
        }
    }
}
