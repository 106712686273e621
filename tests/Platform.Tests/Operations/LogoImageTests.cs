using Actors.Api.Branding;
using Actors.Api.Pictures;
using Actors.Api.Problems;
using Actors.Organisations;
using SkiaSharp;

namespace Actors.Platform.Tests.Operations;

public sealed class LogoImageTests
{
    [Fact]
    public void Normalize_LargePicture_ReducesIt()
    {
        using var picture = Bitmaps.Create(1024, 256, SKColors.Navy);
        var webp = Bitmaps.Encode(picture, SKEncodedImageFormat.Webp, quality: 90);

        var logo = OrganisationLogo.FromPng(LogoImage.Normalize(webp));

        Assert.Equal((512, 128), (logo.Width, logo.Height));
    }

    [Theory]
    [InlineData("orientation-6.jpg")]
    [InlineData("orientation-8.png")]
    public void Normalize_SidewaysPhoto_TurnsItAndDropsItsMetadata(string name)
    {
        var logo = OrganisationLogo.FromPng(LogoImage.Normalize(ReadSample(name)));

        Assert.Equal((32, 48), (logo.Width, logo.Height));
        Assert.DoesNotContain("secret-place", Encoding.Latin1.GetString(logo.Png), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("zTXt")]
    [InlineData("iTXt")]
    public void RemoveCompressedTexts_PngWithSuchChunks_KeepsEverythingElse(string type)
    {
        // The signature and the header chunk take 33 bytes.
        var png = ReadSample("alpha.png");
        byte[] chunk = [0, 0, 0, 2, .. Encoding.ASCII.GetBytes(type), 1, 2, 0, 0, 0, 0];

        Assert.Equal(png, PngChunks.RemoveCompressedTexts([.. png[..33], .. chunk, .. chunk, .. png[33..]]));
    }

    [Fact]
    public void Normalize_OtherOrDamagedFiles_AreRejected()
    {
        var png = ReadSample("alpha.png");
        byte[][] files =
        [
            [],
            "<svg onload='alert(1)'/>"u8.ToArray(),
            Convert.FromBase64String("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7"), // A valid GIF.
            png[..20],
            png[..^30],
            [.. png[..33], 0xFF, 0xFF, 0xFF, 0xFF, .. "zTXt"u8],
            [.. png[..33], 0xFF, 0xFF, 0xFF, 0xFF, .. "eXIf"u8, .. "MM"u8],
        ];

        Assert.All(files, file => Assert.Throws<ProblemException>(() => LogoImage.Normalize(file)));
    }

    [Fact]
    public void Normalize_TooManyPixels_SaysSo()
    {
        using var image = Bitmaps.Create(5000, 1, SKColors.Black);

        var problem = Assert.Throws<ProblemException>(() => LogoImage.Normalize(Bitmaps.ToPng(image)));

        Assert.Contains("4096 pixels", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void GetIcon_WideLogo_CentresItOnAnOpaqueSquare()
    {
        var red = new SKColor(200, 0, 0);
        using var wide = Bitmaps.Create(400, 100, red);
        var logo = OrganisationLogo.FromPng(Bitmaps.ToPng(wide));
        var images = new BrandImages(OrganisationProvider.Fixed(new OrganisationProfile(), logo));

        using var icon = SKBitmap.Decode(images.GetIcon(192, maskable: true));

        Assert.Equal((192, 192), (icon.Width, icon.Height));
        Assert.Equal(red, icon.GetPixel(96, 96));
        Assert.Equal(new SKColor(255, 255, 255), icon.GetPixel(0, 0));
    }

    [Theory]
    [InlineData("#101010", "#101010", "#ffffff")]
    [InlineData("#ffffff", "#ffffff", "#1b1f2a")]
    [InlineData("#fff3a0", "#c00000", "#1b1f2a")]
    [InlineData("#2447c5", "#ffffff", "#ffffff")]
    public void TransparentLogo_Uploaded_GetsAContrastingPlate(string outline, string fill, string plate)
    {
        using var drawn = Bitmaps.Create(100, 100, SKColors.Transparent);
        for (var x = 20; x < 80; x++)
        {
            drawn.SetPixel(x, 50, SKColor.Parse(x is < 25 or > 75 ? outline : fill));
        }

        var uploaded = LogoImage.Normalize(Bitmaps.ToPng(drawn));
        var images = new BrandImages(OrganisationProvider.Fixed(new(), OrganisationLogo.FromPng(uploaded)));

        Assert.Equal(uploaded, LogoImage.Normalize(uploaded));
        Assert.All([uploaded, images.GetLogo(64, 64), images.GetIcon(192)], png =>
        {
            using var shown = SKBitmap.Decode(png);
            Assert.Equal(SKColor.Parse(plate), shown.GetPixel(0, 0));
        });
    }

    private static byte[] ReadSample(string name) =>
        File.ReadAllBytes(Repository.PathOf($"tests/samples/pictures/{name}"));
}
