using Actors.Mail;

namespace Actors.Organisations;

/// <summary>The fields of the organisation's profile as they are entered. A field that is not set is null.</summary>
/// <param name="Name">The organisation's name, in up to 80 characters.</param>
/// <param name="Colour">The brand colour in the form <c>#rrggbb</c>.</param>
/// <param name="Address">The postal address on one line.</param>
/// <param name="MemberNumberLabel">The organisation's word for the member number.</param>
/// <param name="Language">The code of the default language, such as <c>en</c>. Null stands for French.</param>
/// <param name="TimeZone">The IANA time zone, Europe/Paris until one is set. Saving null keeps it.</param>
/// <param name="EmbeddingSites">
/// The origins that may show public forms in a frame, separated by spaces. Saving null keeps them, and saving an empty
/// string removes them.
/// </param>
/// <param name="OfferedLanguages">
/// The codes of the languages that the public can use besides the default one, separated by spaces. Without any, all
/// are offered. Saving null keeps them, and saving an empty string removes them.
/// </param>
public sealed record OrganisationDetails(
    string? Name = null,
    string? Colour = null,
    string? LegalNoticeUrl = null,
    string? PrivacyUrl = null,
    string? AccessibilityUrl = null,
    string? ContactUrl = null,
    string? ContactEmail = null,
    string? Phone = null,
    string? Address = null,
    string? MemberNumberLabel = null,
    string? Language = null,
    string? TimeZone = null,
    string? EmbeddingSites = null,
    string? OfferedLanguages = null
)
{
    public const int MaxNameLength = 80;
    public const int MaxUrlLength = 500;
    public const int MaxPhoneLength = 40;
    public const int MaxAddressLength = 200;
    public const int MaxLabelLength = 40;

    /// <summary>Returns a copy without surrounding spaces or invisible marks. Empty fields become null.</summary>
    public OrganisationDetails Normalize() =>
        new(
            Trim(Name),
            Trim(Colour)?.ToLowerInvariant(),
            Trim(LegalNoticeUrl),
            Trim(PrivacyUrl),
            Trim(AccessibilityUrl),
            Trim(ContactUrl),
            Trim(ContactEmail),
            Trim(Phone),
            Trim(Address),
            Trim(MemberNumberLabel),
            Trim(Language),
            Trim(TimeZone),
            Trim(EmbeddingSites),
            Trim(OfferedLanguages)
        );

    /// <summary>Returns a copy that takes each field that is not set from <paramref name="fallback"/>.</summary>
    public OrganisationDetails WithFallback(OrganisationDetails fallback) =>
        new(
            Name ?? fallback.Name,
            Colour ?? fallback.Colour,
            LegalNoticeUrl ?? fallback.LegalNoticeUrl,
            PrivacyUrl ?? fallback.PrivacyUrl,
            AccessibilityUrl ?? fallback.AccessibilityUrl,
            ContactUrl ?? fallback.ContactUrl,
            ContactEmail ?? fallback.ContactEmail,
            Phone ?? fallback.Phone,
            Address ?? fallback.Address,
            MemberNumberLabel ?? fallback.MemberNumberLabel,
            Language ?? fallback.Language,
            TimeZone ?? fallback.TimeZone,
            EmbeddingSites ?? fallback.EmbeddingSites,
            OfferedLanguages ?? fallback.OfferedLanguages
        );

    /// <summary>Returns the property name and an error message for each invalid field.</summary>
    public IEnumerable<(string Field, LocalizableText Error)> FindErrors() =>
        FindProfileErrors().Concat(FindLocaleErrors()).Concat(FindEmbeddingErrors());

    /// <summary>Returns the origins in <see cref="EmbeddingSites"/>, without trailing slashes.</summary>
    public ImmutableArray<string> ListEmbeddingOrigins() =>
        [
            .. (EmbeddingSites ?? "")
                .Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
                .Select(site => site.TrimEnd('/')),
        ];

    internal bool Offers(Language language) => OfferedLanguages is null || ParseOfferedLanguages().Contains(language);

    /// <summary>Returns null for each unknown code.</summary>
    private IEnumerable<Language?> ParseOfferedLanguages() =>
        (OfferedLanguages ?? "")
            .Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
            .Select(code => Languages.Find(code));

    private IEnumerable<(string Field, LocalizableText Error)> FindProfileErrors()
    {
        if (!IsLine(Name, MaxNameLength))
        {
            yield return (
                nameof(Name),
                Translatable("Enter the name on one line, in at most {max} characters.", MaxNameLength)
            );
        }

        if (Colour is not null && !Colours.IsValid(Colour))
        {
            yield return (nameof(Colour), Translatable("Enter a colour such as #2447c5."));
        }

        (string Field, string? Url)[] links =
        [
            (nameof(LegalNoticeUrl), LegalNoticeUrl),
            (nameof(PrivacyUrl), PrivacyUrl),
            (nameof(AccessibilityUrl), AccessibilityUrl),
            (nameof(ContactUrl), ContactUrl),
        ];
        foreach (var (name, url) in links.Where(link => !IsWebAddress(link.Url)))
        {
            yield return (
                name,
                Translatable(
                    "“{url}” is not a web address. Enter one such as https://example.org/page.",
                    ColumnText.Truncate(url!, MaxNameLength)
                )
            );
        }

        if (ContactEmail is not null && !IsPlainEmailAddress(ContactEmail))
        {
            yield return (nameof(ContactEmail), Translatable("Enter an email address such as ada@example.org."));
        }

        if (Phone is not null && !(IsLine(Phone, MaxPhoneLength) && Phone.Any(char.IsAsciiDigit)))
        {
            yield return (nameof(Phone), Translatable("Enter a phone number such as +33 1 99 00 12 34."));
        }

        if (!IsLine(Address, MaxAddressLength))
        {
            yield return (
                nameof(Address),
                Translatable("Enter the postal address on one line, in at most {max} characters.", MaxAddressLength)
            );
        }

        if (!IsLine(MemberNumberLabel, MaxLabelLength))
        {
            yield return (
                nameof(MemberNumberLabel),
                Translatable("Enter your word for the member number in at most {max} characters.", MaxLabelLength)
            );
        }
    }

    private IEnumerable<(string Field, LocalizableText Error)> FindLocaleErrors()
    {
        var codes = string.Join(", ", Languages.All);
        if (Language is not null && Languages.Find(Language) is null)
        {
            yield return (nameof(Language), Translatable("Choose one of these languages: {codes}.", codes));
        }

        if (!IsLine(OfferedLanguages, MaxUrlLength) || ParseOfferedLanguages().Contains(null))
        {
            yield return (nameof(OfferedLanguages), Translatable("Choose among these languages: {codes}.", codes));
        }

        if (TimeZone is not null && !TimeZones.IsIanaId(TimeZone))
        {
            yield return (nameof(TimeZone), Translatable("Enter the IANA name of a time zone, such as Europe/Paris."));
        }
    }

    private IEnumerable<(string Field, LocalizableText Error)> FindEmbeddingErrors()
    {
        if (!IsLine(EmbeddingSites, MaxUrlLength) || !ListEmbeddingOrigins().All(IsExactOrigin))
        {
            yield return (
                nameof(EmbeddingSites),
                Translatable("Enter websites such as https://www.example.org, with nothing after their names.")
            );
        }
    }

    // An origin goes into a Content Security Policy as it is, where other characters are wildcards or separators.
    private static bool IsExactOrigin(string text) =>
        text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or ':' or '/')
        && IsWebAddress(text)
        && new Uri(text).GetLeftPart(UriPartial.Authority).Equals(text, StringComparison.OrdinalIgnoreCase);

    private static string? Trim(string? text)
    {
        var visible = string.Concat((text ?? "").Where(c => !IsInvisibleMark(c))).Trim();
        return visible.Length == 0 ? null : visible;
    }

    // Pasted text often contains these. They break links, and a direction override also reverses the text that follows
    // the field in a title or an email's subject. Joiners are kept, because some scripts need them.
    private static bool IsInvisibleMark(char c) =>
        c is '\u200b' or '\ufeff' or (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069');

    private static bool IsLine(string? text, int maxLength) =>
        text is null || (text.Length <= maxLength && !text.Any(c => char.IsControl(c) || c is '\u2028' or '\u2029'));

    private static bool IsWebAddress(string? text) =>
        text is null
        || (
            IsLine(text, MaxUrlLength)
            && Uri.TryCreate(text, UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", UserInfo: "" }
        );

    // The address becomes a mailto: link as it is, so it must contain no display name and no URL delimiters.
    private static bool IsPlainEmailAddress(string text) =>
        !text.Any(c => char.IsWhiteSpace(c) || c is '<' or '(' or '?' or '#' or '&' or '%')
        && MailAddresses.IsValid(text);
}
