using SkiaSharp;

namespace Actors.Api.Pictures;

/// <summary>An uploaded JPEG, PNG or WebP file whose header has been read.</summary>
/// <remarks>
/// The decoders are native code, and their memory depends on the file. Open a stranger's file only in a child
/// process, and check <see cref="Size"/> before decoding any file.
/// </remarks>
public sealed class PictureFile : IDisposable
{
    /// <summary>A JPEG can be decoded at any multiple of an eighth of its size, which saves memory and time.</summary>
    private const float JpegScaleSteps = 8;

    /// <summary>A PNG cannot be decoded at a smaller size, so a larger one is decoded and reduced in strips.</summary>
    private const int MaxPixelsPerStrip = 12_500_000;

    /// <summary>The rows of the result by which strips overlap, so that the filter leaves no seam.</summary>
    private const int StripOverlap = 4;

    private readonly SKCodec _codec;
    private readonly SKEncodedOrigin _orientation;

    private PictureFile(SKCodec codec, SKEncodedOrigin orientation)
    {
        _codec = codec;
        _orientation = orientation;
    }

    /// <summary>The size in pixels, as stored.</summary>
    public SKSizeI Size => _codec.Info.Size;

    /// <summary>Reads a file's header.</summary>
    /// <param name="file">A seekable stream. It stays open, and must not be used until the result is disposed.</param>
    /// <exception cref="InvalidDataException">The file is damaged or of another type.</exception>
    public static PictureFile Open(Stream file)
    {
        // Skia would also try its decoders for GIF, BMP, icons and cameras' raw files.
        if (!HasKnownSignature(file))
        {
            throw new InvalidDataException("The file is not a JPEG, PNG or WebP picture.");
        }

        var pngOrientation = PngChunks.ReadOrientation(file);
        file.Position = 0;
#pragma warning disable CA2000 // The codec owns the stream.
        var codec = SKCodec.Create(new SKManagedStream(file, disposeManagedStream: false), out var result)
#pragma warning restore CA2000
            ?? throw new InvalidDataException($"The picture's header cannot be read: {result}.");
        return new PictureFile(codec, pngOrientation ?? codec.EncodedOrigin);
    }

    /// <summary>Returns the picture upright, with its transparency, and reduced to fit into a square.</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public SKBitmap Decode(int maxLength)
    {
        var scale = Bitmaps.GetScaleToFit(Size, maxLength, maxLength);
        var size = Bitmaps.Scale(Size, scale);
        var isSideways = _orientation >= SKEncodedOrigin.LeftTop;
        var upright = isSideways
            ? Bitmaps.Create(size.Height, size.Width, SKColors.Transparent)
            : Bitmaps.Create(size.Width, size.Height, SKColors.Transparent);
        try
        {
            using var canvas = new SKCanvas(upright);
            canvas.SetMatrix(GetUprightMatrix(upright.Width, upright.Height));
            DrawInStrips(canvas, size, scale);
            return upright;
        }
        catch (InvalidDataException)
        {
            upright.Dispose();
            throw;
        }
    }

    public void Dispose() => _codec.Dispose();

    private static bool HasKnownSignature(Stream file)
    {
        Span<byte> start = stackalloc byte[12];
        file.Position = 0;
        if (file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false) < start.Length)
        {
            return false;
        }

        return start is [0xFF, 0xD8, 0xFF, ..]
            || start.StartsWith(PngChunks.Signature)
            || (start.StartsWith("RIFF"u8) && start.EndsWith("WEBP"u8));
    }

    private void DrawInStrips(SKCanvas canvas, SKSizeI size, double scale)
    {
        var decoded = _codec.GetScaledDimensions(MathF.Ceiling((float)scale * JpegScaleSteps) / JpegScaleSteps);
        var ratio = (float)decoded.Height / size.Height;
        var rowsPerStrip = MaxPixelsPerStrip / decoded.Width;
        var step =
            _codec.EncodedFormat is SKEncodedImageFormat.Png ? Math.Max(1, (int)(rowsPerStrip / ratio)) : size.Height;
        for (var top = 0; top < size.Height; top += step)
        {
            var first = Math.Max(0, (int)((top - StripOverlap) * ratio));
            var end = (int)Math.Min(decoded.Height, ((double)top + step + StripOverlap) * ratio);
            using var strip = DecodeRows(decoded, first, end);
            canvas.Save();
            canvas.ClipRect(SKRect.Create(0, top, size.Width, step));
            Bitmaps.Draw(canvas, strip, new SKRect(0, first / ratio, size.Width, end / ratio));
            canvas.Restore();
        }
    }

    private SKBitmap DecodeRows(SKSizeI size, int first, int end)
    {
        var bitmap = new SKBitmap(size.Width, end - first, SKColorType.Rgba8888, SKAlphaType.Premul);

        // Only the decoder gets the colour space. It applies the file's profile, and the encoders then write none.
        var whole = bitmap.Info.WithSize(size).WithColorSpace(SKColorSpace.CreateSrgb());
        SKCodecResult result;
        if (bitmap.Height == size.Height)
        {
            result = _codec.GetPixels(whole, bitmap.GetPixels());
        }
        else
        {
            var rows = new SKCodecOptions(new SKRectI(0, first, size.Width, end));
            result = _codec.StartIncrementalDecode(whole, bitmap.GetPixels(), bitmap.RowBytes, rows);
            result = result is SKCodecResult.Success ? _codec.IncrementalDecode() : result;
        }

        if (result is not SKCodecResult.Success)
        {
            bitmap.Dispose();
            throw new InvalidDataException($"The picture cannot be decoded: {result}.");
        }

        return bitmap;
    }

    /// <summary>Maps stored coordinates to those of the upright picture (Exif 2.32, 4.6.4 A).</summary>
    private SKMatrix GetUprightMatrix(int width, int height) =>
        _orientation switch
        {
            SKEncodedOrigin.TopRight => new(-1, 0, width, 0, 1, 0, 0, 0, 1),
            SKEncodedOrigin.BottomRight => new(-1, 0, width, 0, -1, height, 0, 0, 1),
            SKEncodedOrigin.BottomLeft => new(1, 0, 0, 0, -1, height, 0, 0, 1),
            SKEncodedOrigin.LeftTop => new(0, 1, 0, 1, 0, 0, 0, 0, 1),
            SKEncodedOrigin.RightTop => new(0, -1, width, 1, 0, 0, 0, 0, 1),
            SKEncodedOrigin.RightBottom => new(0, -1, width, -1, 0, height, 0, 0, 1),
            SKEncodedOrigin.LeftBottom => new(0, 1, 0, -1, 0, height, 0, 0, 1),
            _ => SKMatrix.Identity,
        };
}
