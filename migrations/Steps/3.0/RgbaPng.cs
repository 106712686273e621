using System.Buffers.Binary;
using System.IO.Compression;

namespace Actors.Migrations;

/// <summary>The one kind of PNG (ISO 15948) in which 1.0 stored a logo: 8-bit RGBA, not interlaced.</summary>
/// <remarks>A silo can run the steps, and has no graphics library.</remarks>
/// <param name="Pixels">Red, green, blue and alpha of each pixel, row by row.</param>
internal sealed record RgbaPng(int Width, int Height, byte[] Pixels)
{
    private const int PixelSize = 4;
    private const int HeaderOffset = 16;

    private static ReadOnlySpan<byte> Signature => [137, 80, 78, 71, 13, 10, 26, 10];

    /// <summary>The header's bit depth, colour type, compression, filter method and interlacing.</summary>
    private static ReadOnlySpan<byte> Format => [8, 6, 0, 0, 0];

    /// <summary>Returns null for another kind of file.</summary>
    public static RgbaPng? Read(byte[] png)
    {
        if (!png.StartsWith(Signature) || !png.AsSpan(HeaderOffset + 8).StartsWith(Format))
        {
            return null;
        }

        var width = BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(HeaderOffset));
        var height = BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(HeaderOffset + 4));
        using var rows = new ZLibStream(JoinDataChunks(png), CompressionMode.Decompress);
        var stride = PixelSize * width;
        var pixels = new byte[stride * height];
        for (var start = 0; start < pixels.Length; start += stride)
        {
            var filter = rows.ReadByte();
            rows.ReadExactly(pixels, start, stride);
            for (var index = start; index < start + stride; index++)
            {
                var hasLeft = index >= start + PixelSize;
                var left = hasLeft ? pixels[index - PixelSize] : 0;
                var above = start > 0 ? pixels[index - stride] : 0;
                var corner = hasLeft && start > 0 ? pixels[index - stride - PixelSize] : 0;
                pixels[index] = (byte)(pixels[index] + Predict(filter, left, above, corner));
            }
        }

        return new(width, height, pixels);
    }

    public byte[] Write()
    {
        using var compressed = new MemoryStream();
        using (var rows = new ZLibStream(compressed, CompressionLevel.Optimal, leaveOpen: true))
        {
            foreach (var row in Pixels.Chunk(PixelSize * Width))
            {
                // Each row begins with its filter, and 0 is none.
                rows.WriteByte(0);
                rows.Write(row);
            }
        }

        return
        [
            .. Signature,
            .. CreateChunk([.. "IHDR"u8, .. ToBytes((uint)Width), .. ToBytes((uint)Height), .. Format]),
            .. CreateChunk([.. "IDAT"u8, .. compressed.ToArray()]),
            .. CreateChunk([.. "IEND"u8]),
        ];
    }

    private static MemoryStream JoinDataChunks(byte[] png)
    {
        // A chunk has its length, type and content, and a checksum.
        var joined = new MemoryStream();
        for (var offset = Signature.Length; offset < png.Length; )
        {
            var length = BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(offset));
            if (png.AsSpan(offset + 4).StartsWith("IDAT"u8))
            {
                joined.Write(png, offset + 8, length);
            }

            offset += length + 12;
        }

        joined.Position = 0;
        return joined;
    }

    private static int Predict(int filter, int left, int above, int corner) =>
        filter switch
        {
            0 => 0,
            1 => left,
            2 => above,
            3 => (left + above) / 2,
            4 => new[] { left, above, corner }.MinBy(value => Math.Abs(left + above - corner - value)),
            _ => throw new InvalidDataException("The stored logo is damaged."),
        };

    private static byte[] CreateChunk(byte[] typeAndContent)
    {
        var checksum = uint.MaxValue;
        foreach (var value in typeAndContent)
        {
            checksum ^= value;
            for (var bit = 0; bit < 8; bit++)
            {
                checksum = (checksum >> 1) ^ ((checksum & 1) * 0xEDB88320);
            }
        }

        return [.. ToBytes((uint)typeAndContent.Length - 4), .. typeAndContent, .. ToBytes(~checksum)];
    }

    private static byte[] ToBytes(uint value)
    {
        var bytes = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return bytes;
    }
}
