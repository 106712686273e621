namespace Actors.Permits;

/// <summary>Computes the value of <see cref="Dossier.Origin"/>.</summary>
internal static class DossierOrigin
{
    private const int HashBytes = 8;

    /// <summary>Hashes the source's identity, because staff can read the result, and a URL can be internal.</summary>
    public static string Compute(IDossierSource source) => TextHash.ToHex(source.Identity, HashBytes);
}
