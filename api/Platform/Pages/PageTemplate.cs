using System.Text.RegularExpressions;

namespace Actors.Api.Pages;

/// <summary>Fills the placeholders of a built page with the organisation's profile.</summary>
/// <remarks>
/// The syntax is a subset of Mustache. <c>{{name}}</c> inserts an HTML-encoded value. <c>{{#name}}…{{/name}}</c> keeps
/// its content if the value is set, and <c>{{^name}}…{{/name}}</c> if it is not.
/// </remarks>
internal sealed partial class PageTemplate
{
    private const int VersionLength = 12;
    private const int RegexTimeoutMilliseconds = 10_000;

    private readonly Dictionary<string, string?> _values;
    private readonly PageContext _page;

    public PageTemplate(OrganisationProfile organisation, IEnumerable<ProductModule> modules)
    {
        _page = new(organisation.DefaultLanguage, organisation);
        _values = new(StringComparer.Ordinal)
        {
            ["name"] = organisation.Name,
            ["languages"] = string.Join(' ', organisation.OfferedLanguages),
            ["organisationLanguage"] = organisation.DefaultLanguage.Code,
            ["fallbackLanguage"] = organisation.FallbackLanguage.Code,
            ["themeColour"] = organisation.Palette.Deep,
            ["legalNotice"] = organisation.LegalNoticeUrl?.AbsoluteUri,
            ["accessibility"] = organisation.AccessibilityUrl?.AbsoluteUri,
            ["contact"] = organisation.ContactLink,
            ["email"] = organisation.ContactEmail,
            ["phone"] = organisation.Phone,
            ["phoneLink"] = GetPhoneLink(organisation.Phone),
            ["address"] = organisation.Address,
            ["memberNumberLabel"] = organisation.MemberNumberLabel,
        };
        foreach (var productModule in modules)
        {
            _values[productModule.Name] = organisation.IsEnabled(productModule) ? "on" : null;
        }

        string?[] parts = [organisation.Colour, organisation.LogoVersion, .. _values.Values];
        BrandVersion = TextHash.ToHex(string.Join('\n', parts))[..VersionLength];
        _values["brandVersion"] = BrandVersion;
    }

    /// <summary>A hash of what pages show of the organisation. It is the same in all API processes.</summary>
    public string BrandVersion { get; }

    /// <summary>Returns the page with its placeholders filled. Placeholders inside values stay as they are.</summary>
    public Task<string> RenderAsync(string source) => PageRenderer.RenderAsync(_page, BuiltPage.Create(Split(source)));

    private List<BuiltPagePart> Split(string source)
    {
        List<BuiltPagePart> parts = [];
        var position = 0;
        foreach (Match placeholder in PlaceholderRegex().Matches(source))
        {
            var key = placeholder.Groups["key"].Value;
            var section = placeholder.Groups["section"];
            parts.Add(new(source[position..placeholder.Index], section.Success ? null : _values[key]));
            if (section.Success && IsKept(section.Value, key))
            {
                parts.AddRange(Split(placeholder.Groups["content"].Value));
            }

            position = placeholder.Index + placeholder.Length;
        }

        parts.Add(new(source[position..], Value: null));
        return parts;
    }

    private bool IsKept(string section, string key)
    {
        // A section can name a module that this process does not have.
        var value = _values.GetValueOrDefault(key);
        return section == "#" ? value is not null : value is null;
    }

    private static string? GetPhoneLink(string? phone)
    {
        if (phone is null)
        {
            return null;
        }

        // In "+33 (0)4 65 71 01 00", the zero is dialled only without the country code.
        var number = phone.StartsWith('+') ? phone.Replace("(0)", "", StringComparison.Ordinal) : phone;
        return "tel:" + string.Concat(number.Where(character => char.IsAsciiDigit(character) || character == '+'));
    }

    [GeneratedRegex(
        @"\{\{(?<section>[#^])(?<key>\w+)\}\}(?<content>.*?)\{\{/\k<key>\}\}|\{\{(?<key>\w+)\}\}",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        RegexTimeoutMilliseconds
    )]
    private static partial Regex PlaceholderRegex();
}

/// <summary>A piece of a built page's HTML, and the plain text that follows it.</summary>
public sealed record BuiltPagePart(string Source, string? Value);
