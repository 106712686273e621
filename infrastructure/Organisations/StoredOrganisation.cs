using Actors.Mail;

namespace Actors.Organisations;

/// <summary>Everything that administrators have set in the console.</summary>
/// <param name="Version">A text that changes with every write. It is empty if nothing is stored.</param>
public sealed record StoredOrganisation(
    string Version,
    OrganisationDetails Details,
    ImmutableArray<ProductModule> DisabledModules,
    OrganisationLogo? Logo,
    MailServerSettings? MailServer
)
{
    public static StoredOrganisation Empty { get; } =
        new("", new OrganisationDetails(), [], Logo: null, MailServer: null);

    /// <summary>The public address, without a trailing slash, or null.</summary>
    public string? PublicUrl { get; init; }
}
