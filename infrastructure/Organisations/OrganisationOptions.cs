namespace Actors.Organisations;

/// <summary>
/// The organisation's profile, for installations that are set up from configuration. Each of these settings overrides
/// the value that was entered in the console. The privacy policy is <see cref="PublicOptions.PrivacyUrl"/>, and the
/// default language is <see cref="PublicOptions.Language"/>.
/// </summary>
public sealed class OrganisationOptions : ISettings
{
    public static string Section => "Organisation";

    /// <summary>The organisation's name. Default: none.</summary>
    [NotSecret]
    public string? Name { get; set; }

    /// <summary>The brand colour, such as <c>#2447c5</c>. Default: none.</summary>
    [NotSecret]
    public string? Colour { get; set; }

    /// <summary>The URL of the legal notice. Default: none.</summary>
    [NotSecret]
    public Uri? LegalNoticeUrl { get; set; }

    /// <summary>The URL of the accessibility statement. Default: none.</summary>
    [NotSecret]
    public Uri? AccessibilityUrl { get; set; }

    /// <summary>The URL of the contact page. Default: none.</summary>
    [NotSecret]
    public Uri? ContactUrl { get; set; }

    /// <summary>The address for questions and for replies to emails. Default: none.</summary>
    [NotSecret]
    public string? ContactEmail { get; set; }

    /// <summary>The phone number for questions. Default: none.</summary>
    [NotSecret]
    public string? Phone { get; set; }

    /// <summary>The postal address on one line. Default: none.</summary>
    [NotSecret]
    public string? Address { get; set; }

    /// <summary>The organisation's word for the member number. Default: none.</summary>
    [NotSecret]
    public string? MemberNumberLabel { get; set; }

    /// <summary>The origins that may embed public forms, separated by spaces. Default: none.</summary>
    [NotSecret]
    public string? EmbeddingSites { get; set; }

    /// <summary>The languages that the public can use, such as <c>en fr de</c>. Default: all.</summary>
    [NotSecret]
    public string? OfferedLanguages { get; set; }

    /// <summary>The modules that stay switched off, such as <c>permits</c>. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> DisabledModules { get; set; } = [];

    public IEnumerable<string> Validate()
    {
        foreach (var (name, error) in ToDetails().FindErrors())
        {
            yield return $"Organisation:{name} is not valid. {Language.English.Translate(error)}";
        }
    }

    /// <summary>Returns an error for each of <see cref="DisabledModules"/> that the process does not have.</summary>
    public IEnumerable<string> ValidateModules(IReadOnlyList<ProductModule> modules)
    {
        foreach (var name in DisabledModules.Where(name => !modules.Contains(ProductModule.FromName(name))))
        {
            yield return $"Organisation:DisabledModules contains '{name}', which is not a module. "
                + $"Use {string.Join(", ", modules.Select(module => module.Name))}.";
        }
    }

    internal OrganisationDetails ToDetails() =>
        new OrganisationDetails(
            Name,
            Colour,
            LegalNoticeUrl?.OriginalString,
            PrivacyUrl: null,
            AccessibilityUrl?.OriginalString,
            ContactUrl?.OriginalString,
            ContactEmail,
            Phone,
            Address,
            MemberNumberLabel,
            EmbeddingSites: EmbeddingSites,
            OfferedLanguages: OfferedLanguages
        ).Normalize();
}
