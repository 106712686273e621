using System.Text.RegularExpressions;

namespace Actors.Api.StaffConsole.Administration;

/// <summary>Words that audit entries store in English, and that the console shows in the user's language.</summary>
/// <param name="pattern">A regular expression. It should be narrow, because subjects also contain names.</param>
/// <param name="describe">Returns the replacement for a match, given the number in its group <c>n</c>.</param>
public sealed class AuditTerm(string pattern, Func<long, LocalizableText> describe)
{
    /// <summary>The part of a pattern that captures the number.</summary>
    public const string Number = @"\b(?<n>[0-9]{1,15})";

    private readonly Regex _regex = new(pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(1));

    internal string Translate(string subject, Language language) =>
        _regex.Replace(subject, match => language.Translate(describe(GetNumber(match.Groups["n"]))));

    private static long GetNumber(Group digits) =>
        digits.Success ? long.Parse(digits.ValueSpan, CultureInfo.InvariantCulture) : 0;
}
