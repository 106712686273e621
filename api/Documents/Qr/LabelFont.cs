namespace Actors.Api.Formats;

/// <summary>
/// A 5 × 7 bitmap font for printing a certificate's short code below its QR code. Each glyph has one byte per row, from
/// top to bottom. Bit 4 of a byte is the leftmost pixel.
/// </summary>
internal static class LabelFont
{
    public const int Width = 5;
    public const int Height = 7;

    private const string Characters = "-0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static readonly ulong[] s_glyphs =
    [
        0x0000001F000000,
        0x0E11131519110E,
        0x040C040404040E,
        0x0E11010204081F,
        0x1F02040201110E,
        0x02060A121F0202,
        0x1F101E0101110E,
        0x0608101E11110E,
        0x1F010204080808,
        0x0E11110E11110E,
        0x0E11110F01020C,
        0x0E1111111F1111,
        0x1E11111E11111E,
        0x0E11101010110E,
        0x1C12111111121C,
        0x1F10101E10101F,
        0x1F10101E101010,
        0x0E11101711110F,
        0x1111111F111111,
        0x0702020202120C,
        0x11121418141211,
        0x111B1515111111,
        0x11111915131111,
        0x1E11111E101010,
        0x0E11111115120D,
        0x1E11111E141211,
        0x0F10100E01011E,
        0x1F040404040404,
        0x11111111110A04,
        0x1111111515150A,
        0x11110A040A1111,
        0x1111110A040404,
        0x1F01020408101F,
    ];

    public static bool IsDark(char character, int x, int y)
    {
        var glyph = s_glyphs[Characters.IndexOf(character, StringComparison.Ordinal)];
        var bit = (8 * (Height - 1 - y)) + (Width - 1 - x);
        return ((glyph >> bit) & 1) == 1;
    }
}
