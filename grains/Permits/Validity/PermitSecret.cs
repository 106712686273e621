namespace Actors.Permits;

/// <summary>What the public check needs besides a number: the holder's birth date, or a check code.</summary>
public sealed class PermitSecret
{
    /// <summary>Digits suit the keypad of the field for the date, and no date has ten.</summary>
    private const int CodeLength = 10;

    private readonly string _text;

    private PermitSecret(string text) => _text = text;

    /// <summary>Whether it is a check code, which only an entered or imported permit has.</summary>
    public bool IsCode => _text.All(char.IsAsciiDigit);

    /// <summary>Parses a check code or an ISO date. Returns null for other text.</summary>
    public static PermitSecret? Parse(string text) =>
        (text.Length == CodeLength && text.All(char.IsAsciiDigit)) || Times.TryParseDate(text, out _)
            ? new(text)
            : null;

    internal static string CreateCode() => RandomNumberGenerator.GetString("0123456789", CodeLength);

    /// <summary>Returns the permit if the secret fits. A code does not reveal a birth date that was added.</summary>
    internal Permit? Open(Permit permit)
    {
        if (_text == permit.CheckCode || permit.Merged.Any(merged => _text == merged.CheckCode))
        {
            return permit with { BirthDate = null };
        }

        return _text == $"{permit.BirthDate:O}" ? permit : null;
    }
}
