using AnyAscii;

namespace Actors.Api.Auth;

/// <summary>
/// Decides which passwords are acceptable. As NIST SP 800-63B recommends, it checks the length and rejects the obvious
/// choices, but requires no particular kinds of characters.
/// </summary>
internal static class PasswordPolicy
{
    public const int MinLength = 12;
    public const int MaxLength = 256;

    /// <summary>How many characters must be left after the predictable parts are removed.</summary>
    private const int MinUnpredictableLength = 6;
    private const int MinDistinctCharacters = 5;
    private const int MinPredictablePartLength = 4;

    /// <summary>Common words and keyboard patterns. Any part of them is predictable.</summary>
    private static readonly string[] s_commonTexts =
    [
        "01234567890123456789",
        "98765432109876543210",
        "abcdefghijklmnopqrstuvwxyz",
        "qwertyuiopasdfghjklzxcvbnm",
        "azertyuiopqsdfghjklmwxcvbn",
        "qwertzuiopasdfghjklyxcvbnm",
        "1q2w3e4r5t6y7u8i9o0p",
        "1a2z3e4r5t6y7u8i9o0p",
        "1qaz2wsx3edc4rfv5tgb",
        "qazwsxedcrfvtgbyhn",
        "correcthorsebatterystaple",
        "password",
        "passw0rd",
        "p@ssw0rd",
        "p@ssword",
        "passwort",
        "motdepasse",
        "administrator",
        "administrateur",
        "actors",
        "welcome",
        "bienvenue",
        "bonjour",
        "changeme",
        "letmein",
        "iloveyou",
        "jetaime",
        "football",
        "sunshine",
        "soleil",
    ];

    /// <exception cref="ProblemException">The password is too short, too long or too easy to guess.</exception>
    public static void EnsureAcceptable(string password, StaffAccount account)
    {
        if (password.EnumerateRunes().Count() is < MinLength or > MaxLength)
        {
            throw new ProblemException(
                AccountProblems.WeakPassword,
                Translatable("The password must have {min} to {max} characters.", MinLength, MaxLength)
            );
        }

        string[] known = [.. s_commonTexts, Simplify(account.Email), Simplify(account.Name.Transliterate())];
        var text = Simplify(password);
        if (
            text.Distinct().Count() < MinDistinctCharacters
            || CountUnpredictableCharacters(text, known) < MinUnpredictableLength
        )
        {
            throw new ProblemException(AccountProblems.WeakPassword);
        }
    }

    private static string Simplify(string text) => text.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant();

    /// <summary>Counts the characters that neither belong to a known text nor repeat an earlier part.</summary>
    private static int CountUnpredictableCharacters(string text, string[] known)
    {
        var count = 0;
        var start = 0;
        while (start < text.Length)
        {
            var length = GetKnownPrefixLength(text[start..], [.. known, text[..start]]);
            if (length >= MinPredictablePartLength)
            {
                start += length;
            }
            else
            {
                count++;
                start++;
            }
        }

        return count;
    }

    /// <summary>Returns the length of the longest start of a text that occurs in one of the known texts.</summary>
    private static int GetKnownPrefixLength(string text, string[] known)
    {
        var length = 0;
        while (length < text.Length && IsKnown(text[..(length + 1)]))
        {
            length++;
        }

        return length;

        bool IsKnown(string part) => Array.Exists(known, source => source.Contains(part, StringComparison.Ordinal));
    }
}
