namespace Actors.Organisations;

/// <summary>How the organisation presents itself on pages, emails and documents.</summary>
public sealed record OrganisationProfile
{
    public const string DefaultName = "Actors";
    public const string DefaultColour = "#2447c5";

    /// <summary>The value of <see cref="DefaultLanguage"/> until the organisation chooses one.</summary>
    public static Language InitialLanguage { get; } = Languages.Choose(["fr"]);

    /// <summary>The organisation's name, or <see cref="DefaultName"/> if it has not been set.</summary>
    public string Name { get; init; } = DefaultName;

    /// <summary>The brand colour in the form <c>#rrggbb</c>. Draw with <see cref="Palette"/> instead.</summary>
    public string Colour { get; init; } = DefaultColour;

    /// <summary>A hash of the logo that changes with it, or null if the organisation has no logo.</summary>
    public string? LogoVersion { get; init; }

    /// <summary>The base URL of links, from Public:Url or else the console, without a trailing slash.</summary>
    public string? PublicUrl { get; init; }

    public Uri? LegalNoticeUrl { get; init; }

    public Uri? PrivacyUrl { get; init; }

    public Uri? AccessibilityUrl { get; init; }

    /// <summary>The contact page, or null to link to <see cref="ContactEmail"/>.</summary>
    public Uri? ContactUrl { get; init; }

    /// <summary>The address for questions and for replies to emails, or null.</summary>
    public string? ContactEmail { get; init; }

    public string? Phone { get; init; }

    /// <summary>The postal address on one line, or null.</summary>
    public string? Address { get; init; }

    /// <summary>The organisation's word for the member number, such as "Library card number", or null.</summary>
    public string? MemberNumberLabel { get; init; }

    /// <summary>The language of emails, documents and pages for which no language was requested.</summary>
    public Language DefaultLanguage { get; init; } = InitialLanguage;

    /// <summary>The languages of public pages, emails and documents. They include the default language.</summary>
    public ImmutableArray<Language> OfferedLanguages { get; init; } = Languages.All;

    /// <summary>The language for a visitor who asks for none of the offered ones: English, if it is offered.</summary>
    public Language FallbackLanguage => ChooseLanguage(Language.English.Code);

    /// <summary>The websites that may show public forms in a frame.</summary>
    public ImmutableArray<string> EmbeddingOrigins { get; init; } = [];

    public ImmutableArray<ProductModule> DisabledModules { get; init; } = [];

    /// <summary>Whether the organisation has set its name.</summary>
    public bool IsNamed => Name != DefaultName;

    /// <summary>The target of the contact link: the contact page, a <c>mailto:</c> URL, or null.</summary>
    public string? ContactLink => ContactUrl?.AbsoluteUri ?? (ContactEmail is null ? null : $"mailto:{ContactEmail}");

    public Palette Palette => Palette.FromBrand(Colour);

    /// <summary>The word for the member number, for texts that are translated later.</summary>
    public LocalizableText MemberNumberText =>
        MemberNumberLabel is null ? Translatable("Member number") : Translatable("{label}", MemberNumberLabel);

    /// <summary>Returns the first offered language among some BCP 47 tags, or null.</summary>
    public Language? FindLanguage(params IEnumerable<string?> preferred) =>
        preferred.Select(tag => Languages.FindAmong(OfferedLanguages, tag)).OfType<Language>().FirstOrDefault();

    /// <summary>Returns the first offered language among some BCP 47 tags, or else the default language.</summary>
    public Language ChooseLanguage(params IEnumerable<string?> preferred) => FindLanguage(preferred) ?? DefaultLanguage;

    /// <summary>
    /// Returns the language of an email to staff: the default language if it has the console's texts, and otherwise
    /// English. A language with only the public texts would mix with English within a sentence.
    /// </summary>
    /// <param name="area">The part of the console that has the email's texts.</param>
    public Language GetStaffLanguage(string area = "console") => Languages.Choose([DefaultLanguage.Code], area);

    public bool IsEnabled(ProductModule productModule) => !DisabledModules.Contains(productModule);

    public string GetMemberNumberLabel(Language language) => MemberNumberLabel ?? language.L("Member number");
}
