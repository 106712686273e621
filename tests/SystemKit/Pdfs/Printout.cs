using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>Inspects a PDF with Poppler: extracts its text, renders its pages and reads its QR codes.</summary>
public sealed class Printout(byte[] pdf)
{
    private const string DecodeQrCodesScript = """
        const { readFileSync } = require('node:fs');
        const zxing = require('zxing-wasm/reader');
        zxing.prepareZXingModule({ overrides: { wasmBinary: readFileSync(require.resolve('zxing-wasm/reader/zxing_reader.wasm')) } });
        zxing.readBarcodes(new Uint8Array(readFileSync(0)), { formats: ['QRCode'] }).then((codes) => console.log(JSON.stringify(codes.map((code) => code.text))));
        """;

    /// <summary>Returns the words of each page, separated by spaces.</summary>
    public async Task<string[]> ReadPageTextsAsync() =>
        Encoding.UTF8.GetString(await RunAsync(pdf, "pdftotext", "-raw", "-", "-")).Replace('\n', ' ').Split('\f')[
            ..^1
        ];

    /// <summary>
    /// Returns the QR codes that can be read on the first page at 150 dpi. Saves the image in the folder named by
    /// ACTORS_PICTURES, if that variable is set.
    /// </summary>
    public async Task<string[]> ReadQrCodesAsync(string name)
    {
        var picture = await RunAsync(pdf, "pdftoppm", "-gray", "-r", "150", "-singlefile", "-");
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            await File.WriteAllBytesAsync(
                Path.Combine(Directory.CreateDirectory(folder).FullName, $"{name}.pgm"),
                picture
            );
        }

        return JsonSerializer.Deserialize<string[]>(await RunAsync(picture, "node", "-e", DecodeQrCodesScript))!;
    }

    /// <summary>Saves the PDF in the folder named by ACTORS_PICTURES, if that variable is set.</summary>
    public async Task SaveAsync(string name)
    {
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            await File.WriteAllBytesAsync(Path.Combine(Directory.CreateDirectory(folder).FullName, $"{name}.pdf"), pdf);
        }
    }

    /// <summary>Renders a page as a PNG image.</summary>
    public Task<byte[]> RenderAsync(int dotsPerInch, int page = 1) =>
        RunAsync(pdf, "pdftoppm", "-png", "-r", $"{dotsPerInch}", "-f", $"{page}", "-singlefile", "-");

    /// <summary>
    /// Renders part of a page as a 640 by 480 JPEG that a <see cref="Phone"/> can use as its camera image.
    /// <paramref name="x"/> and <paramref name="y"/> give the image's centre, in millimetres from the page's top left
    /// corner. The image covers 92 by 69 mm, and must lie within the page, or it is too small for the camera.
    /// </summary>
    public Task<byte[]> PhotographAsync(int page, int x, int y) =>
        RunAsync(
            pdf,
            "pdftoppm",
            "-jpeg",
            "-r",
            "177.8",
            "-f",
            $"{page}",
            "-singlefile",
            "-x",
            $"{(7 * x) - 320}",
            "-y",
            $"{(7 * y) - 240}",
            "-W",
            "640",
            "-H",
            "480",
            "-"
        );

    private static async Task<byte[]> RunAsync(byte[] input, string program, params string[] arguments)
    {
        Prerequisites.Require(Prerequisite.Poppler);
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                WorkingDirectory = Repository.PathOf("web"),
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await process.StandardInput.BaseStream.WriteAsync(input);
        process.StandardInput.Close();
        using var output = new MemoryStream();
        await process.StandardOutput.BaseStream.CopyToAsync(output);
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output.ToArray()
            : throw new InvalidOperationException($"{program} ended with code {process.ExitCode}.");
    }
}
