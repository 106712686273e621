namespace Actors.Permits;

/// <summary>Builds links to dossiers on demarches-simplifiees.fr.</summary>
public static class DossierLinks
{
    /// <summary>Returns the URL of a dossier. The key is escaped because it comes from an untrusted source.</summary>
    /// <param name="key">The dossier's key, <c>{procedure}-{dossier}</c>.</param>
    public static string GetUrl(string key)
    {
        var dash = key.LastIndexOf('-');
        var procedure = Uri.EscapeDataString(key[..Math.Max(dash, 0)]);
        var dossier = Uri.EscapeDataString(key[(dash + 1)..]);
        return $"https://www.demarches-simplifiees.fr/procedures/{procedure}/dossiers/{dossier}";
    }
}
