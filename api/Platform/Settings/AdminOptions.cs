namespace Actors.Api.Settings;

/// <summary>The initial administrator credential.</summary>
[PerProcess]
public sealed class AdminOptions : ISettings
{
    private const int MinTokenLength = 16;

    /// <summary>
    /// The threshold of a simple randomness check for <see cref="Token"/>. The check subtracts each character from the
    /// next, and counts the distinct results. For example, "abcd" has only one (+1), and "abab" has two (+1 and -1).
    /// </summary>
    /// <remarks>About one in 400 truly random tokens of 16 hexadecimal digits also fails this check.</remarks>
    private const int MinDistinctCharacterSteps = 9;

    public static string Section => "Admin";

    /// <summary>
    /// The initial admin token. Default: a token that is generated at first start and kept in the data folder.
    /// </summary>
    public string? Token { get; set; }

    public IEnumerable<string> Validate()
    {
        if (Token is null)
        {
            yield break;
        }

        if (
            Token.Length < MinTokenLength
            || !Token.All(c => char.IsAsciiLetterOrDigit(c) || "-._~+/=".Contains(c, StringComparison.Ordinal))
        )
        {
            yield return $"Admin:Token must have at least {MinTokenLength} characters "
                + "and contain only letters, digits and -._~+/=.";
        }
        else if (Token.Zip(Token.Skip(1), (one, next) => next - one).Distinct().Count() < MinDistinctCharacterSteps)
        {
            yield return "Admin:Token can be guessed. Use a random token, such as the output of openssl rand -hex 24.";
        }
    }
}
