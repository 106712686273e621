using QRCoder;

namespace Actors.SystemKit;

/// <summary>
/// Writes a video of QR codes as YUV4MPEG2, the raw format that Chromium's fake camera plays in a loop.
/// </summary>
public static class CameraVideo
{
    private const int Width = 640;
    private const int Height = 480;
    private const int FramesPerSecond = 10;

    // The frame rate of a video that shows no QR code. It is low to save CPU time, because the reader page searches
    // every frame for a QR code.
    private const int EmptyFramesPerSecond = 2;
    private const byte Background = 96;
    private const byte White = 235;
    private const byte Black = 20;
    private const byte NoColour = 128;
    private const int QuietModules = 4;

    // The maximum width of the QR code. It must fit in the middle of the frame, because a phone in portrait orientation
    // decodes only that part.
    private const int MaxCodePixels = 310;

    /// <summary>Writes the scenes in order.</summary>
    public static void Write(string path, params CameraScene[] scenes)
    {
        var rate = scenes.All(scene => scene.Text is null) ? EmptyFramesPerSecond : FramesPerSecond;
        using var file = File.Create(path);
        file.Write(Encoding.ASCII.GetBytes($"YUV4MPEG2 W{Width} H{Height} F{rate}:1 Ip A1:1 C420jpeg\n"));
        var colour = new byte[Width * Height / 2];
        Array.Fill(colour, NoColour);
        foreach (var scene in scenes)
        {
            var picture = Draw(scene.Text);
            for (var frame = 0; frame < scene.Seconds * rate; frame++)
            {
                file.Write("FRAME\n"u8);
                file.Write(picture);
                file.Write(colour);
            }
        }
    }

    private static byte[] Draw(string? text)
    {
        var picture = new byte[Width * Height];
        Array.Fill(picture, Background);
        if (text is null)
        {
            return picture;
        }

        using var code = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.Q);
        var modules = code.ModuleMatrix.Select(row => row.Cast<bool>().ToArray()).ToArray();
        var scale = MaxCodePixels / (modules.Length + QuietModules);
        var side = scale * (modules.Length + QuietModules);
        var left = (Width - side) / 2;
        var top = (Height - side) / 2;
        for (var y = 0; y < side; y++)
        {
            for (var x = 0; x < side; x++)
            {
                var row = (y / scale) - (QuietModules / 2);
                var column = (x / scale) - (QuietModules / 2);
                var inside = row >= 0 && column >= 0 && row < modules.Length && column < modules.Length;
                picture[((top + y) * Width) + left + x] = inside && modules[row][column] ? Black : White;
            }
        }

        return picture;
    }
}
