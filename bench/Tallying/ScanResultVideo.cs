using Microsoft.Playwright;
using QRCoder;

namespace Actors.Bench.Tallying;

/// <summary>
/// Creates a video for the fake camera that alternates between a QR code and an empty background. It is 960 by 1280
/// pixels, at 30 frames per second.
/// </summary>
internal static class ScanResultVideo
{
    /// <summary>The number of frames per code. Chromium always plays MJPEG at 30 frames per second.</summary>
    private const int FramesPerQrCode = 30;
    private const int BlankFramesBetweenCodes = 18;
    private const int BlankFramesAtStart = 120;

    // This script draws one frame, with nine marker squares along its top edge. The first square is white while a QR
    // code is visible. The other eight hold that code's index in binary.
    private const string DrawScript = """
        ({ codes }) => {
          const canvas = document.createElement('canvas');
          [canvas.width, canvas.height] = [960, 1280];
          const context = canvas.getContext('2d');
          return codes.map((modules, number) => {
            context.fillStyle = '#606060';
            context.fillRect(0, 0, 960, 1280);
            if (modules) {
              const scale = Math.floor(520 / (modules.length + 8));
              const side = scale * (modules.length + 8);
              const [left, top] = [(960 - side) / 2, (1280 - side) / 2];
              context.fillStyle = '#fff';
              context.fillRect(left, top, side, side);
              context.fillStyle = '#111';
              modules.forEach((row, y) => [...row].forEach((dark, x) => {
                if (dark === '1') context.fillRect(left + (x + 4) * scale, top + (y + 4) * scale, scale, scale);
              }));
            }
            for (let bit = 0; bit < 9; bit++) {
              context.fillStyle = modules && (bit === 0 || (number >> (bit - 1)) & 1) ? '#fff' : '#000';
              context.fillRect(bit * 32, 0, 32, 32);
            }
            return canvas.toDataURL('image/jpeg', 0.75).split(',')[1];
          });
        }
        """;

    /// <summary>Writes a video of the codes in order. Each frame carries the index of its code.</summary>
    public static async Task WriteAsync(string path, IReadOnlyList<string> texts)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var studio = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = Phone.ChromiumPath, Args = ["--no-sandbox", "--disable-gpu"] }
        );
        var page = await studio.NewPageAsync();
        var answer = await page.EvaluateAsync<JsonElement>(
            DrawScript,
            new { codes = texts.Select(GetQrModules).Append(null).ToArray() }
        );
        var pictures = answer.EnumerateArray().Select(picture => picture.GetBytesFromBase64()).ToArray();
        await using var file = File.Create(path);
        await WriteRepeatedFrameAsync(file, pictures[^1], BlankFramesAtStart);
        foreach (var picture in pictures[..^1])
        {
            await WriteRepeatedFrameAsync(file, picture, FramesPerQrCode);
            await WriteRepeatedFrameAsync(file, pictures[^1], BlankFramesBetweenCodes);
        }
    }

    private static string[] GetQrModules(string text)
    {
        using var code = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.M);
        const int Quiet = 4;
        return
        [
            .. code.ModuleMatrix[Quiet..^Quiet]
                .Select(row =>
                    string.Concat(row.Cast<bool>().Skip(Quiet).SkipLast(Quiet).Select(dark => dark ? '1' : '0'))
                ),
        ];
    }

    private static async Task WriteRepeatedFrameAsync(FileStream file, byte[] picture, int frames)
    {
        for (var frame = 0; frame < frames; frame++)
        {
            await file.WriteAsync(picture);
        }
    }
}
