using SixLabors.ImageSharp;
using SixLabors.ImageSharp.Formats.Jpeg;
using SixLabors.ImageSharp.Formats.Png;
using SixLabors.ImageSharp.Formats.Webp;
using SixLabors.ImageSharp.Memory;
using SixLabors.ImageSharp.PixelFormats;
using SixLabors.ImageSharp.Processing;
using ImageConfiguration = SixLabors.ImageSharp.Configuration;

namespace Actors.Api.Branding;

/// <summary>Decodes, resizes and encodes logos. An uploaded file is never stored or served as it is.</summary>
internal static class LogoImage
{
    public const int MaxBytes = MaxMegabytes << 20;

    private const int MaxMegabytes = 2;
    private const int MaxSourceSize = 4096;
    private const int MaxAllocationMegabytes = 128;

    private static readonly ImageConfiguration s_decoders = CreateDecoders();

    public static ProblemException CreateTooLargeException() =>
        new(Problem.TooLarge, Translatable("The logo is larger than {size} MB. Choose a smaller file.", MaxMegabytes));

    /// <summary>Converts a PNG, JPEG or WebP file to the form of <see cref="OrganisationLogo.Png"/>.</summary>
    /// <exception cref="ProblemException">The file is too large, damaged or of another type.</exception>
    public static byte[] Normalize(byte[] file)
    {
        if (file.Length > MaxBytes)
        {
            throw CreateTooLargeException();
        }

        using var image = Decode(file);
        image.Mutate(context => context.AutoOrient());
        ReduceToFit(image, OrganisationLogo.MaxSize, OrganisationLogo.MaxSize);

        // Copy only the pixels, which leaves all metadata behind.
        var pixels = new Rgba32[image.Width * image.Height];
        image.CopyPixelDataTo(pixels.AsSpan());
        using var plain = Image.LoadPixelData<Rgba32>(pixels, image.Width, image.Height);
        using var plated = LogoPlate.Apply(plain);
        return Encode(plated);
    }

    public static byte[] Encode(Image<Rgba32> image)
    {
        using var output = new MemoryStream();
        image.Save(output, new PngEncoder { ColorType = PngColorType.RgbWithAlpha, BitDepth = PngBitDepth.Bit8 });
        return output.ToArray();
    }

    public static void ReduceToFit(Image<Rgba32> image, int maxWidth, int maxHeight)
    {
        var scale = Math.Min((double)maxWidth / image.Width, (double)maxHeight / image.Height);
        if (scale < 1)
        {
            Scale(image, scale);
        }
    }

    public static void Scale(Image<Rgba32> image, double scale)
    {
        var width = Math.Max(1, (int)Math.Round(image.Width * scale, MidpointRounding.AwayFromZero));
        var height = Math.Max(1, (int)Math.Round(image.Height * scale, MidpointRounding.AwayFromZero));
        image.Mutate(context => context.Resize(width, height));
    }

    private static Image<Rgba32> Decode(byte[] file)
    {
        try
        {
            // Read the size from the header first, because a small file can expand to gigabytes.
            var header = Image.Identify(s_decoders, file, out _) ?? throw CreateUnreadableException();
            if (header.Width > MaxSourceSize || header.Height > MaxSourceSize)
            {
                throw ProblemException.ForField(
                    ProblemException.WholeBody,
                    Translatable(
                        "The logo is wider or taller than {max} pixels. Choose a smaller image.",
                        MaxSourceSize
                    )
                );
            }

            return Image.Load<Rgba32>(s_decoders, file);
        }
        // The decoders report damaged files with many exception types.
        catch (Exception exception) when (exception is not (ProblemException or OutOfMemoryException))
        {
            throw CreateUnreadableException();
        }
    }

    private static ProblemException CreateUnreadableException() =>
        ProblemException.ForField(
            ProblemException.WholeBody,
            Translatable("The logo could not be read. Choose a PNG, JPEG or WebP image.")
        );

    private static ImageConfiguration CreateDecoders()
    {
        var decoders = new ImageConfiguration(
            new PngConfigurationModule(),
            new JpegConfigurationModule(),
            new WebpConfigurationModule()
        )
        {
            MemoryAllocator = MemoryAllocator.Create(
                new MemoryAllocatorOptions { AllocationLimitMegabytes = MaxAllocationMegabytes }
            ),
        };

        // The compressed text chunks of a PNG could expand without limit.
        decoders.ImageFormatsManager.SetDecoder(PngFormat.Instance, new PngDecoder { IgnoreMetadata = true });
        return decoders;
    }
}
