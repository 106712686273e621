using SixLabors.ImageSharp;
using SixLabors.ImageSharp.PixelFormats;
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
    [InlineData(0x20)] // 67 megapixels pass that check, and exhaust the worker's heap.
    public Task Upload_DecompressionBomb_IsRefused(byte highByteOfSize)
    {
        var jpeg = SampleFiles.Read("pictures/progressive.jpg");
        byte[] startOfFrame = [0xFF, 0xC2];
        var frame = jpeg.AsSpan().IndexOf(startOfFrame);
        jpeg[frame + 5] = highByteOfSize;
        jpeg[frame + 7] = highByteOfSize;

        return AssertRefusedAsync(jpeg, "photo_too_large");
    }

    [Fact]
    public Task Upload_HeicWithoutItsConverter_AdvisesJpeg() =>
        AssertRefusedAsync(SampleFiles.Read("photo.heic"), "photo_format");

    private static string DescribeQuarters(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        using var image = Image.Load<L8>(Assert.Single(document.GetPage(1).GetImages()).RawBytes);
        L8[] quarters = [image[8, 12], image[24, 12], image[8, 36], image[24, 36]];
        return string.Join(' ', quarters.Select(pixel => pixel.PackedValue < 128 ? "black" : "white"));
    }

    private async Task AssertRefusedAsync(byte[] file, string code)
    {
        using var response = await api.PutDocumentAsync(await api.RegisterFileAsync(), file, Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, code);
    }
}
