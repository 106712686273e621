namespace Actors.Permits;

/// <summary>Recognises the senders of the messages in a dossier.</summary>
internal static class MessageSenders
{
    /// <summary>Increase it when the rules change. Senders are not stored, so the source must be read again.</summary>
    public const int RulesVersion = 2;

    /// <summary>
    /// The present and former domains of démarche numérique (<c>config/initializers/contacts.rb</c> in its repository).
    /// Neither applicants nor instructors have addresses there.
    /// </summary>
    private static readonly string[] s_platformDomains =
    [
        "demarche.numerique.gouv.fr",
        "demarches.numerique.gouv.fr",
        "demarches-simplifiees.fr",
        "tps.apientreprise.fr",
    ];

    /// <summary>Returns the address of a sender, who can be written as <c>Name &lt;address&gt;</c>.</summary>
    public static string GetAddress(string sender)
    {
        var text = sender.Trim();
        var bracket = text.LastIndexOf('<');
        return bracket >= 0 && text.EndsWith('>') ? text[(bracket + 1)..^1].Trim() : text;
    }

    /// <summary>Returns whether an address sends automatic messages, such as the notice of a decision.</summary>
    public static bool IsSystem(string address, PermitOptions options) =>
        s_platformDomains.Any(domain => IsInDomain(address, domain))
        || options.SystemSenders.Any(sender => IsSame(address, sender));

    /// <summary>
    /// Returns whether an address writes for the office. The sender's part in the dossier counts before the domain: an
    /// instructor can have any address, and an applicant can work for the administration.
    /// </summary>
    public static bool IsStaff(string address, Dossier dossier, PermitOptions options)
    {
        if (dossier.Instructors.Concat(dossier.InstructorsHistory).Any(instructor => IsSame(address, instructor)))
        {
            return true;
        }

        return !IsSame(address, dossier.Email ?? "") && IsInDomains(address, options.StaffDomains);
    }

    /// <summary>Returns whether a list has an address or its domain.</summary>
    public static bool IsInDomains(string address, IEnumerable<string> domains) =>
        domains.Any(entry => IsInDomain(address, entry) || IsSame(address, entry));

    private static bool IsSame(string address, string sender) =>
        address.Length > 0 && address.Equals(GetAddress(sender), StringComparison.OrdinalIgnoreCase);

    /// <summary>Matches a domain and its subdomains, but not a look-alike that ends with the same letters.</summary>
    private static bool IsInDomain(string address, string domain)
    {
        var name = domain.Trim().TrimStart('*', '@', '.');
        return address.EndsWith($"@{name}", StringComparison.OrdinalIgnoreCase)
            || address.EndsWith($".{name}", StringComparison.OrdinalIgnoreCase);
    }
}
