using System.Buffers.Binary;

namespace Actors.Organisations;

/// <summary>The organisation's logo.</summary>
/// <param name="Png">An opaque PNG of at most <see cref="MaxSize"/> pixels on each side.</param>
/// <param name="Version">A hash of the image.</param>
public sealed record OrganisationLogo(byte[] Png, int Width, int Height, string Version)
{
    public const int MaxSize = 512;

    // A PNG starts with its signature and the IHDR chunk, whose first fields are the width and the height.
    private const int WidthOffset = 16;
    private const int HeightOffset = 20;

    /// <summary>Describes a PNG that this program has encoded.</summary>
    public static OrganisationLogo FromPng(byte[] png) =>
        new(
            png,
            BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(WidthOffset)),
            BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(HeightOffset)),
            Convert.ToHexStringLower(SHA256.HashData(png).AsSpan(0, 8))
        );
}
