namespace Actors.Permits;

/// <summary>The rules for checking a permit by the office's own number, such as AOT-2026-3.</summary>
public static class PermitReferences
{
    /// <summary>With more valid permits under one reference, one guess would test too many birth dates.</summary>
    internal const int MaxPermits = 3;

    private const int MaxKeyLength = 40;

    /// <summary>An import puts the office's number first, and any other reference after a middle dot.</summary>
    public static string GetNumber(string? reference) => (reference ?? "").Split('·')[0].Trim();

    /// <summary>Ignores case, punctuation and leading zeros. Returns null for text that is not a number.</summary>
    public static string? GetKey(string? reference)
    {
        var number = GetNumber(reference).Replace("n°", "", StringComparison.OrdinalIgnoreCase);
        var key = NameKey.From(TypedCode.Normalize(number)).TrimStart('0');
        return key.Length <= MaxKeyLength && key.Any(char.IsAsciiDigit) ? key : null;
    }
}
