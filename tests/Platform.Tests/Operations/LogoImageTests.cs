using Actors.Api.Branding;
using Actors.Api.Problems;
using Actors.Organisations;
using SixLabors.ImageSharp;
using SixLabors.ImageSharp.Formats.Gif;
using SixLabors.ImageSharp.Formats.Jpeg;
using SixLabors.ImageSharp.Metadata.Profiles.Exif;
using SixLabors.ImageSharp.PixelFormats;

namespace Actors.Platform.Tests.Operations;

public sealed class LogoImageTests
{
    [Fact]
    public void Normalize_LargePhoto_ReducesItAndDropsItsMetadata()
    {
        using var photo = new Image<Rgba32>(1024, 256);
        photo.Metadata.ExifProfile = new ExifProfile();
        photo.Metadata.ExifProfile.SetValue(ExifTag.Artist, "Ada Lovelace");
        using var file = new MemoryStream();
        photo.Save(file, new JpegEncoder());

        var logo = OrganisationLogo.FromPng(LogoImage.Normalize(file.ToArray()));

        Assert.Equal((512, 128), (logo.Width, logo.Height));
        Assert.DoesNotContain("Lovelace", Encoding.Latin1.GetString(logo.Png), StringComparison.Ordinal);
    }

    [Fact]
    public void Normalize_OtherOrDamagedFiles_AreRejected()
    {
        using var image = new Image<Rgba32>(8, 8);
        using var gif = new MemoryStream();
        image.Save(gif, new GifEncoder());
        byte[][] files =
        [
            [],
            "<svg onload='alert(1)'/>"u8.ToArray(),
            gif.ToArray(),
            LogoImage.Encode(image)[..20],
        ];

        Assert.All(files, file => Assert.Throws<ProblemException>(() => LogoImage.Normalize(file)));
    }

    [Fact]
    public void Normalize_TooManyPixels_SaysSo()
    {
        using var image = new Image<Rgba32>(5000, 1);

        var problem = Assert.Throws<ProblemException>(() => LogoImage.Normalize(LogoImage.Encode(image)));

        Assert.Contains("4096 pixels", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void GetIcon_WideLogo_CentresItOnAnOpaqueSquare()
    {
        var red = new Rgba32(200, 0, 0);
        using var wide = new Image<Rgba32>(400, 100, red);
        var logo = OrganisationLogo.FromPng(LogoImage.Encode(wide));
        var images = new BrandImages(OrganisationProvider.Fixed(new OrganisationProfile(), logo));

        using var icon = Image.Load<Rgba32>(images.GetIcon(192, maskable: true));

        Assert.Equal((192, 192), (icon.Width, icon.Height));
        Assert.Equal(red, icon[96, 96]);
        Assert.Equal(new Rgba32(255, 255, 255), icon[0, 0]);
    }

    [Theory]
    [InlineData("#101010", "#101010", "#ffffff")]
    [InlineData("#ffffff", "#ffffff", "#1b1f2a")]
    [InlineData("#fff3a0", "#c00000", "#1b1f2a")]
    [InlineData("#2447c5", "#ffffff", "#ffffff")]
    public void TransparentLogo_UploadedOrAlreadyStored_GetsAContrastingPlate(string outline, string fill, string plate)
    {
        using var drawn = new Image<Rgba32>(100, 100);
        for (var x = 20; x < 80; x++)
        {
            drawn[x, 50] = Rgba32.ParseHex(x is < 25 or > 75 ? outline : fill);
        }

        var file = LogoImage.Encode(drawn);
        var uploaded = LogoImage.Normalize(file);
        var images = new BrandImages(OrganisationProvider.Fixed(new(), OrganisationLogo.FromPng(file)));

        Assert.Equal(uploaded, LogoImage.Normalize(uploaded));
        Assert.All([uploaded, images.GetLogo(64, 64), images.GetIcon(192)], png =>
        {
            using var shown = Image.Load<Rgba32>(png);
            Assert.Equal(Rgba32.ParseHex(plate), shown[0, 0]);
        });
    }
}
