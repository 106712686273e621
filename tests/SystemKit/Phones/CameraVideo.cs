using QRCoder;

namespace Actors.SystemKit;

/// <summary>
/// Writes a video of QR codes as YUV4MPEG2, the raw format that Chromium's fake camera plays in a loop.
/// </summary>
public static class CameraVideo
{
    private const int Width = 640;
    private const int Height = 480;
    private const int FrameRate = 10;

    // The frame rate of a video that shows no QR code. It is low to save CPU time, because the reader page searches
    // every frame for a QR code.
    private const int BlankVideoFrameRate = 2;
    private const byte BackgroundLuma = 96;
    private const byte WhiteLuma = 235;
    private const byte BlackLuma = 20;
    private const byte NeutralChroma = 128;
    private const int QuietZoneModules = 4;

    // The maximum width of the QR code. It must fit in the middle of the frame, because a phone in portrait orientation
    // decodes only that part.
    private const int MaxQrCodeWidthPixels = 310;

    /// <summary>Writes the scenes in order.</summary>
    public static void Write(string path, params CameraScene[] scenes)
    {
        var rate = scenes.All(scene => scene.QrText is null) ? BlankVideoFrameRate : FrameRate;
        using var file = File.Create(path);
        file.Write(Encoding.ASCII.GetBytes($"YUV4MPEG2 W{Width} H{Height} F{rate}:1 Ip A1:1 C420jpeg\n"));
        var colour = new byte[Width * Height / 2];
        Array.Fill(colour, NeutralChroma);
        foreach (var scene in scenes)
        {
            var picture = DrawFrame(scene.QrText);
            for (var frame = 0; frame < scene.Seconds * rate; frame++)
            {
                file.Write("FRAME\n"u8);
                file.Write(picture);
                file.Write(colour);
            }
        }
    }

    private static byte[] DrawFrame(string? text)
    {
        var picture = new byte[Width * Height];
        Array.Fill(picture, BackgroundLuma);
        if (text is null)
        {
            return picture;
        }

        using var code = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.M);
        var modules = code.ModuleMatrix.Select(row => row.Cast<bool>().ToArray()).ToArray();
        var scale = MaxQrCodeWidthPixels / (modules.Length + QuietZoneModules);
        var side = scale * (modules.Length + QuietZoneModules);
        var left = (Width - side) / 2;
        var top = (Height - side) / 2;
        for (var y = 0; y < side; y++)
        {
            for (var x = 0; x < side; x++)
            {
                var row = (y / scale) - (QuietZoneModules / 2);
                var column = (x / scale) - (QuietZoneModules / 2);
                var inside = row >= 0 && column >= 0 && row < modules.Length && column < modules.Length;
                picture[((top + y) * Width) + left + x] = inside && modules[row][column] ? BlackLuma : WhiteLuma;
            }
        }

        return picture;
    }
}
