namespace Actors.Permits;

/// <summary>Builds links to dossiers on an instance of démarche numérique.</summary>
public sealed class DossierLinks(Uri site)
{
    private readonly string _origin = site.GetLeftPart(UriPartial.Authority);

    /// <summary>Links to the national site, as work-in-france did.</summary>
    public static DossierLinks Default { get; } = new(new Uri("https://www.demarches-simplifiees.fr"));

    /// <summary>Returns the URL of a dossier. The key is escaped because it comes from an untrusted source.</summary>
    /// <param name="key">The dossier's key, <c>{procedure}-{dossier}</c>.</param>
    public string GetUrl(string key)
    {
        var dash = key.LastIndexOf('-');
        var procedure = Uri.EscapeDataString(key[..Math.Max(dash, 0)]);
        var dossier = Uri.EscapeDataString(key[(dash + 1)..]);
        return $"{_origin}/procedures/{procedure}/dossiers/{dossier}";
    }
}
