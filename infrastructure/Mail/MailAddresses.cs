using System.Text.RegularExpressions;
using MimeKit;

namespace Actors.Mail;

/// <summary>Parses email addresses and normalizes them to a form that every mail server accepts.</summary>
public static partial class MailAddresses
{
    private const int MaxLength = 254;

    /// <summary>Up to this length, neither the local part nor a label of the domain can be too long.</summary>
    private const int MaxPlainLength = 64;

    /// <summary>An address that is valid as it is. PostgreSQL reads this pattern too.</summary>
    private const string PlainPattern = "[A-Za-z0-9]+([._+-][A-Za-z0-9]+)*@[A-Za-z0-9]+([.-][A-Za-z0-9]+)*";

    private static readonly ParserOptions s_strictParserOptions = new()
    {
        AddressParserComplianceMode = RfcComplianceMode.Strict,
        AllowUnquotedCommasInAddresses = false,
    };

    /// <summary>
    /// Converts an address's domain to ASCII, and rejects characters that would allow SMTP command or header injection.
    /// </summary>
    /// <exception cref="ArgumentException">The address is invalid.</exception>
    public static MailParty Normalize(MailParty party) =>
        TryNormalize(party) ?? throw CreateInvalidAddressException(party.Address);

    /// <summary>Parses an address with an optional name, such as <c>Ada &lt;ada@example.org&gt;</c>.</summary>
    public static MailParty Parse(string text) => TryParse(text) ?? throw CreateInvalidAddressException(text);

    /// <summary>Returns whether <see cref="Parse"/> accepts the text.</summary>
    public static bool IsValid(string text) => IsPlain(text) || TryParse(text) is not null;

    /// <summary>Returns what all spellings of an address have in common. An invalid one only loses its case.</summary>
    public static string GetKey(string text)
    {
        text = text.Trim();
        var address = IsPlain(text) ? text : TryParse(text)?.Address;
        return (address ?? text).ToLowerInvariant();
    }

    /// <summary>Returns the filter for the rows that may have one of these results of <see cref="GetKey"/>.</summary>
    public static TextFilter CreateFilter(IEnumerable<string> keys) =>
        TextFilter.ForAny(keys.Select(key => new SearchWord(key)));

    /// <summary>Returns the SQL condition that the <see cref="GetKey"/> of an address may pass a filter.</summary>
    /// <remarks>The key of an address that is not ASCII has other letters, because its domain is encoded.</remarks>
    public static string KeyPassesSql(Tables tables, string parameter, string address) =>
        $"({TextFilter.ToSql(tables, parameter, address)} OR length({address}) <> octet_length({address}))";

    /// <summary>Splits a list of addresses that are separated by commas or semicolons.</summary>
    public static string[] Split(string? addresses) =>
        addresses?.Split([',', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    /// <summary>Returns the SQL condition that a text is a valid address as it is. Others need the parser.</summary>
    public static string IsPlainSql(Tables tables, string text) =>
        tables.IsPostgres
            ? $"(length({text}) <= {MaxPlainLength} AND {text} ~ '^{PlainPattern}$')"
            : $"is_plain_address({text})";

    /// <summary>Most addresses need no parser, which matters when an import checks 100,000 of them.</summary>
    internal static bool IsPlain(string text) => text.Length <= MaxPlainLength && PlainAddressRegex().IsMatch(text);

    private static MailParty? TryParse(string text) =>
        TryParseMailbox(text) is { } parsed
            ? TryNormalize(new MailParty(parsed.Address, parsed.Name is { Length: > 0 } name ? name : null))
            : null;

    /// <summary>
    /// Returns a copy with the address's domain converted to ASCII, or null if the address is invalid. The method must
    /// be idempotent, because the mail queue normalizes addresses a second time.
    /// </summary>
    private static MailParty? TryNormalize(MailParty party)
    {
        var at = party.Address.LastIndexOf('@');
        if (at < 1 || TryEncodeDomain(party.Address[(at + 1)..]) is not { } domain)
        {
            return null;
        }

        var address = $"{party.Address[..at]}@{domain}";
        var isSafe =
            address.Length <= MaxLength
            && address.All(c => c is > ' ' and < '\x7F' and not ('<' or '>' or '\\' or '"'));

        // Check that MimeKit parses the address without changing it.
        var parsed = isSafe ? TryParseMailbox(address)?.GetAddress(idnEncode: true) : null;
        return address.Equals(parsed, StringComparison.OrdinalIgnoreCase) ? party with { Address = address } : null;
    }

    private static MailboxAddress? TryParseMailbox(string text)
    {
        try
        {
            return MailboxAddress.TryParse(s_strictParserOptions, text, out var parsed) ? parsed : null;
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException)
        {
            return null;
        }
    }

    /// <summary>Converts a domain to ASCII (punycode), or returns null if that cannot be done safely.</summary>
    /// <remarks>
    /// With InvariantGlobalization, <see cref="IdnMapping"/> neither lowercases nor normalizes its input, so it could
    /// produce the wrong domain. This method lowercases the domain, and rejects characters that need Unicode
    /// normalization.
    /// </remarks>
    private static string? TryEncodeDomain(string domain)
    {
        if (!domain.All(c => char.IsAscii(c) || IsCanonicalInDomain(c)))
        {
            return null;
        }

        try
        {
            return new IdnMapping().GetAscii(Ascii.IsValid(domain) ? domain : domain.ToLowerInvariant());
        }
        catch (ArgumentException)
        {
            // A label is empty or too long.
            return null;
        }
    }

    private static bool IsCanonicalInDomain(char c)
    {
        var isCombiningAccent = c is >= '\u0300' and <= '\u036F';
        var isCompatibilityForm = c is (>= '\u2070' and <= '\u218F') or >= '\uF900';
        var isMark =
            char.GetUnicodeCategory(c) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;
        return (char.IsLetterOrDigit(c) || isMark) && !isCombiningAccent && !isCompatibilityForm;
    }

    private static ArgumentException CreateInvalidAddressException(string text) =>
        new($"'{text.ReplaceLineEndings(" ")}' is not a valid email address.", nameof(text));

    [GeneratedRegex($@"^{PlainPattern}\z", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex PlainAddressRegex();
}
