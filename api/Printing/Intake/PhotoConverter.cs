using Actors.Api.Pictures;
using SkiaSharp;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Writer;

namespace Actors.Api.Printing;

/// <summary>Puts a JPEG or PNG on an A4 page.</summary>
/// <remarks>The file is untrusted, so this runs only in <see cref="PdfWorker"/>.</remarks>
internal static class PhotoConverter
{
    /// <summary>A larger picture is refused by its header, without an attempt to decode it.</summary>
    private const long MaxPixels = 70_000_000;

    /// <summary>The long side of A4 at 300 dpi.</summary>
    private const int MaxPrintedPixels = 3508;
    private const int JpegQuality = 91;
    private const double PointsPerMillimetre = 72 / 25.4;
    private const double ShortSide = 210 * PointsPerMillimetre;
    private const double LongSide = 297 * PointsPerMillimetre;
    private const double Margin = 5 * PointsPerMillimetre;

    /// <summary>Overwrites a picture with its PDF.</summary>
    public static PdfCheckResult Convert(string path, PhotoLayout layout)
    {
        using var file = File.Open(path, FileMode.Open);
        try
        {
            return Convert(file, layout);
        }
        catch (Exception exception)
            when (exception is InvalidDataException or IOException && !Failures.IsDependencyUnavailable(exception))
        {
            return PdfCheckResult.Unreadable;
        }
    }

    private static PdfCheckResult Convert(FileStream file, PhotoLayout layout)
    {
        // The decoders would fill in the missing part without an error.
        if (!PhotoBoundaries.IsComplete(new FileWindow(file)))
        {
            return PdfCheckResult.Refused(PrintProblems.FileTruncated);
        }

        using var image = DecodeUnlessTooLarge(file);
        if (image is null)
        {
            return PdfCheckResult.Refused(PrintProblems.PhotoTooLarge);
        }

        PrepareForPaper(image, layout);
        var pdf = CreatePage(image, layout);
        file.SetLength(0);
        file.Write(pdf);
        return new PdfCheckResult(1);
    }

    private static SKBitmap? DecodeUnlessTooLarge(FileStream file)
    {
        using var picture = PictureFile.Open(file);
        return (long)picture.Size.Width * picture.Size.Height > MaxPixels ? null : picture.Decode(MaxPrintedPixels);
    }

    private static void PrepareForPaper(SKBitmap image, PhotoLayout layout)
    {
        using var canvas = new SKCanvas(image);
        canvas.DrawColor(SKColors.White, SKBlendMode.DstOver);
        if (layout.Gray)
        {
            canvas.DrawColor(SKColors.Gray, SKBlendMode.Saturation);
        }
    }

    private static byte[] CreatePage(SKBitmap image, PhotoLayout layout)
    {
        // Only the pixels are written, because metadata can reveal where a photo was taken.
        var jpeg = Bitmaps.Encode(image, SKEncodedImageFormat.Jpeg, JpegQuality);

        var (width, height) = image.Width > image.Height ? (LongSide, ShortSide) : (ShortSide, LongSide);
        var scale = layout.Fill
            ? Math.Max(width / image.Width, height / image.Height)
            : Math.Min((width - (2 * Margin)) / image.Width, (height - (2 * Margin)) / image.Height);
        var left = (width - (image.Width * scale)) / 2;
        var bottom = (height - (image.Height * scale)) / 2;
        using var pdf = new PdfDocumentBuilder();
        pdf.AddPage(width, height).AddJpeg(jpeg, new PdfRectangle(left, bottom, width - left, height - bottom));
        return pdf.Build();
    }
}
