using Actors.Organisations;

namespace Actors.Mail;

/// <summary>Frames emails with the organisation's logo, name, colour and legal links.</summary>
/// <remarks>
/// The frame is applied when an email is sent, so that the queue does not hold a copy of the logo for each email.
/// </remarks>
public sealed class MailLayout(OrganisationProvider organisations)
{
    /// <summary>The height at which the logo is shown, in CSS pixels.</summary>
    public const int LogoHeight = 32;

    public const int MaxLogoWidth = 160;

    /// <summary>
    /// Frames an email whose HTML is a fragment or missing. A complete HTML document is left as it is: it is already
    /// framed, or it comes from an operator's own template.
    /// </summary>
    public OutgoingMail Apply(OutgoingMail mail) => MailBuilder.IsFramed(mail) ? mail : Frame(mail, organisations.Logo);

    /// <summary>Frames an email whose HTML is a fragment or missing.</summary>
    /// <param name="logo">The logo to embed, or null to show only the name.</param>
    public OutgoingMail Frame(OutgoingMail mail, OrganisationLogo? logo)
    {
        var organisation = organisations.Current;
        var language = Languages.Find(mail.Language) ?? organisation.DefaultLanguage;
        var links = ListLinks(organisation, language, mail.DefaultPrivacyUrl)
            .Select(link => new MailLink(link.Label, link.Url));
        return new MailBuilder(organisation, language).Frame(mail, logo, FormatImprint(organisation), [.. links]);
    }

    /// <summary>Returns the legal and contact links that the organisation has set.</summary>
    /// <param name="defaultPrivacyUrl">The privacy link if the organisation has set none.</param>
    public static IReadOnlyList<(string Label, string Url)> ListLinks(
        OrganisationProfile organisation,
        Language language,
        string? defaultPrivacyUrl
    )
    {
        (string Label, string? Url)[] links =
        [
            (language.L("Legal notice"), organisation.LegalNoticeUrl?.AbsoluteUri),
            (language.L("Privacy"), organisation.PrivacyUrl?.AbsoluteUri ?? defaultPrivacyUrl),
            (language.L("Accessibility"), organisation.AccessibilityUrl?.AbsoluteUri),
            (language.L("Contact"), organisation.ContactLink),
        ];
        return [.. links.Where(link => link.Url is not null).Select(link => (link.Label, link.Url!))];
    }

    /// <summary>Returns the organisation's name, address and phone number on one line.</summary>
    public static string FormatImprint(OrganisationProfile organisation) =>
        BidiText.Join(" · ", organisation.Name, organisation.Address, organisation.Phone);
}
