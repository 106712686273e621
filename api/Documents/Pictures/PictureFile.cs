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
        using var stored = DecodeAtLeast(scale);
        var size = Bitmaps.Scale(Size, scale);
        var isSideways = _orientation >= SKEncodedOrigin.LeftTop;
        var upright = isSideways
            ? Bitmaps.Create(size.Height, size.Width, SKColors.Transparent)
            : Bitmaps.Create(size.Width, size.Height, SKColors.Transparent);
        using var canvas = new SKCanvas(upright);
        canvas.SetMatrix(GetUprightMatrix(upright.Width, upright.Height));
        Bitmaps.Draw(canvas, stored, SKRect.Create(size));
        return upright;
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

    private SKBitmap DecodeAtLeast(double scale)
    {
        var size = _codec.GetScaledDimensions(MathF.Ceiling((float)scale * JpegScaleSteps) / JpegScaleSteps);
        var bitmap = new SKBitmap(size.Width, size.Height, SKColorType.Rgba8888, SKAlphaType.Premul);

        // Only the decoder gets the colour space. It applies the file's profile, and the encoders then write none.
        var result = _codec.GetPixels(bitmap.Info.WithColorSpace(SKColorSpace.CreateSrgb()), bitmap.GetPixels());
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
