using SixLabors.ImageSharp;
using SixLabors.ImageSharp.Formats.Jpeg;
using SixLabors.ImageSharp.Formats.Png;
using SixLabors.ImageSharp.Memory;
using SixLabors.ImageSharp.PixelFormats;
using SixLabors.ImageSharp.Processing;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Writer;
using ImageConfiguration = SixLabors.ImageSharp.Configuration;

namespace Actors.Api.Printing;

/// <summary>Puts a JPEG or PNG on an A4 page.</summary>
/// <remarks>The file is untrusted, so this runs only in <see cref="PdfWorker"/>.</remarks>
internal static class PhotoConverter
{
    /// <summary>A larger picture cannot fit into the worker's heap.</summary>
    private const long MaxPixels = 70_000_000;

    /// <summary>The long side of A4 at 300 dpi.</summary>
    private const int MaxPrintedPixels = 3508;
    private const int JpegQuality = 91;
    private const double PointsPerMillimetre = 72 / 25.4;
    private const double ShortSide = 210 * PointsPerMillimetre;
    private const double LongSide = 297 * PointsPerMillimetre;
    private const double Margin = 5 * PointsPerMillimetre;

    private static readonly ImageConfiguration s_decoders = new(
        new JpegConfigurationModule(),
        new PngConfigurationModule()
    )
    {
        // The default allocator uses native memory, to which the worker's heap limit does not apply.
        MemoryAllocator = new SimpleGcMemoryAllocator(),
        MaxDegreeOfParallelism = 1,
    };

    /// <summary>Overwrites a picture with its PDF.</summary>
    public static PdfCheckResult Convert(string path, PhotoLayout layout)
    {
        try
        {
            using var file = File.Open(path, FileMode.Open);
            return Convert(file, layout);
        }
#pragma warning disable CA1031 // The decoders report damaged files with many exception types.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return exception.GetBaseException() is OutOfMemoryException
                ? PdfCheckResult.Refused(PrintProblems.PhotoTooLarge)
                : PdfCheckResult.Unreadable;
        }
    }

    private static PdfCheckResult Convert(FileStream file, PhotoLayout layout)
    {
        if (Image.Identify(s_decoders, file, out var format) is not { } header)
        {
            return PdfCheckResult.Unreadable;
        }

        if ((long)header.Width * header.Height > MaxPixels)
        {
            return PdfCheckResult.Refused(PrintProblems.PhotoTooLarge);
        }

        // The decoders would fill in the missing part without an error.
        if (!PhotoBoundaries.IsComplete(new FileWindow(file)))
        {
            return PdfCheckResult.Refused(PrintProblems.FileTruncated);
        }

        file.Position = 0;
        using Image image =
            format is PngFormat ? Image.Load<Rgba32>(s_decoders, file) : Image.Load<Rgb24>(s_decoders, file);
        PrepareForPaper(image, layout);
        var pdf = CreatePage(image, layout);
        file.SetLength(0);
        file.Write(pdf);
        return new PdfCheckResult(1);
    }

    private static void PrepareForPaper(Image image, PhotoLayout layout)
    {
        // Reduce the picture first, because turning it makes a copy.
        var scale = (double)MaxPrintedPixels / Math.Max(image.Width, image.Height);
        if (scale < 1)
        {
            var size = Size.Ceiling(image.Size() * (float)scale);
            image.Mutate(context => context.Resize(size));
        }

        image.Mutate(context => context.AutoOrient().BackgroundColor(Color.White));
        if (layout.Gray)
        {
            image.Mutate(context => context.Grayscale());
        }

        // Metadata can reveal where a photo was taken.
        image.Metadata.ExifProfile = null;
        image.Metadata.XmpProfile = null;
        image.Metadata.IptcProfile = null;
        image.Metadata.IccProfile = null;
    }

    private static byte[] CreatePage(Image image, PhotoLayout layout)
    {
        using var jpeg = new MemoryStream();
        image.Save(jpeg, new JpegEncoder { Quality = JpegQuality, ColorType = JpegColorType.YCbCrRatio420 });

        var (width, height) = image.Width > image.Height ? (LongSide, ShortSide) : (ShortSide, LongSide);
        var scale = layout.Fill
            ? Math.Max(width / image.Width, height / image.Height)
            : Math.Min((width - (2 * Margin)) / image.Width, (height - (2 * Margin)) / image.Height);
        var left = (width - (image.Width * scale)) / 2;
        var bottom = (height - (image.Height * scale)) / 2;
        using var pdf = new PdfDocumentBuilder();
        pdf.AddPage(width, height)
            .AddJpeg(jpeg.ToArray(), new PdfRectangle(left, bottom, width - left, height - bottom));
        return pdf.Build();
    }
}
