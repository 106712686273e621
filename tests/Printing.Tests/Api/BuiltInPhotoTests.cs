using Actors.Api.Pictures;
using Actors.Api.Printing;
using SkiaSharp;
using UglyToad.PdfPig;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that JPEG and PNG print without the document converter.</summary>
[Collection(PrintCollection.Name)]
public sealed class BuiltInPhotoTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("1-bit.png")]
    [InlineData("16-bit.png")]
    [InlineData("alpha.png")]
    [InlineData("cmyk.jpg")]
    [InlineData("gray.jpg")]
    [InlineData("interlaced.png")]
    [InlineData("orientation-2.jpg")]
    [InlineData("orientation-3.jpg")]
    [InlineData("orientation-4.jpg")]
    [InlineData("orientation-5.jpg")]
    [InlineData("orientation-6.jpg")]
    [InlineData("orientation-7.jpg")]
    [InlineData("orientation-8.jpg")]
    [InlineData("orientation-8.png")]
    [InlineData("palette.png")]
    [InlineData("progressive.jpg")]
    public async Task Upload_AnyEncodingUnderAWrongName_PrintsUprightOnWhiteWithoutItsLocation(string name)
    {
        var pin = await api.RegisterFileAsync(filename: "picture.txt");

        using var response = await api.PutDocumentAsync(pin, SampleFiles.Read($"pictures/{name}"), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        var (_, pdf) = await api.DownloadFileAsync(pin);
        Assert.Equal("black white white white", DescribeQuarters(pdf));
        Assert.DoesNotContain("secret-place", Encoding.Latin1.GetString(pdf), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("photo.jpg")]
    [InlineData("photo.png")]
    public Task Upload_WithoutItsEnd_IsRefused(string name) =>
        AssertRefusedAsync(SampleFiles.Read(name)[..^200], "file_truncated");

    [Theory]
    [InlineData(0xF0)] // The header alone is refused.
    [InlineData(0x20)] // 67 megapixels pass that check, and the decoder's native memory then exceeds its limit.
    public Task Upload_DecompressionBomb_IsRefused(byte highByteOfSize)
    {
        var jpeg = SampleFiles.Read("pictures/progressive.jpg");
        byte[] startOfFrame = [0xFF, 0xC2];
        var frame = jpeg.AsSpan().IndexOf(startOfFrame);
        jpeg[frame + 5] = highByteOfSize;
        jpeg[frame + 7] = highByteOfSize;

        // Without chroma subsampling, the decoder keeps six bytes for each pixel.
        jpeg[frame + 11] = 0x11;

        return AssertRefusedAsync(jpeg, "photo_too_large");
    }

    [Theory, Slow]
    [InlineData(SKEncodedImageFormat.Jpeg)]
    [InlineData(SKEncodedImageFormat.Png)]
    public async Task Upload_PhotoOf48Megapixels_IsReducedTo300Dpi(SKEncodedImageFormat format)
    {
        using var photo = new SKBitmap(8000, 6000, SKColorType.Gray8, SKAlphaType.Opaque);
        photo.Erase(SKColors.Gray);
        var pin = await api.RegisterFileAsync();

        using var response = await api.PutDocumentAsync(pin, Bitmaps.Encode(photo, format, quality: 50), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        var (_, pdf) = await api.DownloadFileAsync(pin);
        using var printed = DecodeImage(pdf);
        Assert.Equal(new SKSizeI(3508, 2631), printed.Info.Size);
    }

    [Fact]
    public void Decode_PngOfSeveralStrips_KeepsEachRowInItsPlace()
    {
        using var stored = new SKBitmap(4_000, 7_680, SKColorType.Gray8, SKAlphaType.Opaque);
        for (var row = 0; row < stored.Height; row++)
        {
            stored.GetPixelSpan().Slice(row * stored.RowBytes, stored.Width).Fill((byte)(row / 30));
        }

        using var file = new MemoryStream(Bitmaps.ToPng(stored));
        using var picture = PictureFile.Open(file);

        using var reduced = picture.Decode(maxLength: 768);

        Assert.All(Enumerable.Range(0, reduced.Height), row =>
        {
            Assert.Equal(255, reduced.GetPixel(200, row).Alpha);
            Assert.Equal(row / 3, reduced.GetPixel(200, row).Red, tolerance: 1.0);
        });
    }

    [Theory]
    [InlineData(false, 200, 0)]
    [InlineData(true, 60, 60)]
    public void Convert_RedPicture_KeepsItsColourUnlessGrayIsChosen(bool isGray, double red, double blue)
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "red");
        using var picture = Bitmaps.Create(16, 16, new SKColor(200, 0, 0));
        File.WriteAllBytes(path, Bitmaps.ToPng(picture));

        PhotoConverter.Convert(path, new PhotoLayout(Fill: false, isGray));

        using var printed = DecodeImage(File.ReadAllBytes(path));
        Assert.Equal(red, printed.GetPixel(8, 8).Red, tolerance: 3);
        Assert.Equal(blue, printed.GetPixel(8, 8).Blue, tolerance: 3);
    }

    [Fact]
    public Task Upload_HeicWithoutItsConverter_AdvisesJpeg() =>
        AssertRefusedAsync(SampleFiles.Read("photo.heic"), "photo_format");

    private static SKBitmap DecodeImage(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        return SKBitmap.Decode(Assert.Single(document.GetPage(1).GetImages()).RawBytes);
    }

    private static string DescribeQuarters(byte[] pdf)
    {
        using var image = DecodeImage(pdf);
        SKColor[] quarters =
        [
            image.GetPixel(8, 12),
            image.GetPixel(24, 12),
            image.GetPixel(8, 36),
            image.GetPixel(24, 36),
        ];
        return string.Join(' ', quarters.Select(pixel => pixel.Green < 128 ? "black" : "white"));
    }

    private async Task AssertRefusedAsync(byte[] file, string code)
    {
        using var response = await api.PutDocumentAsync(await api.RegisterFileAsync(), file, Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, code);
    }
}
