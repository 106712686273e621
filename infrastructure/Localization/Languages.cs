namespace Actors.Localization;

/// <summary>The available languages: English, and one for each catalog in <c>locales/</c>.</summary>
public static class Languages
{
    private const string ResourcePrefix = "locales/";

    public static ImmutableArray<Language> All { get; } = [Language.English, .. LoadCatalogs()];

    /// <summary>Returns the language for a BCP 47 tag such as <c>fr-CA</c>, or null if there is none.</summary>
    /// <param name="area">
    /// The part of the console that must be translated, such as <c>console/print</c>, or null for none.
    /// </param>
    public static Language? Find(string? tag, string? area = null) =>
        FindAmong([.. All.Where(language => area is null || language.IsOfferedIn(area))], tag);

    /// <summary>Returns the language for what a person typed, such as "de" or "Deutsch", or null.</summary>
    public static Language? FindByTagOrName(string text) =>
        Find(text.Trim()) ?? All.FirstOrDefault(language => AreEqual(language.Name, text.Trim()));

    /// <summary>Returns the one of some languages that matches a BCP 47 tag, or null.</summary>
    internal static Language? FindAmong(ImmutableArray<Language> offered, string? tag)
    {
        if (tag is null)
        {
            return null;
        }

        return offered.FirstOrDefault(language => AreEqual(language.Code, tag))
            ?? offered.FirstOrDefault(language => AreEqual(GetPrimaryTag(language.Code), GetPrimaryTag(tag)));
    }

    /// <summary>Returns the first of a user's preferred languages that is available, or else English.</summary>
    /// <param name="preferred">BCP 47 tags, the most preferred first.</param>
    /// <param name="area">
    /// The part of the console that must be translated, such as <c>console/print</c>, or null for none.
    /// </param>
    public static Language Choose(IEnumerable<string?> preferred, string? area = null) =>
        preferred.Select(tag => Find(tag, area)).FirstOrDefault(language => language is not null) ?? Language.English;

    private static string GetPrimaryTag(string tag) => tag.Split('-', '_')[0];

    private static bool AreEqual(string left, string right) => left.Equals(right, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Language> LoadCatalogs()
    {
        var assembly = typeof(Languages).Assembly;
        var resources = assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith(ResourcePrefix, StringComparison.Ordinal))
            .OrderBy(name => name, StringComparer.Ordinal);
        foreach (var resource in resources)
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(resource)!);
            yield return new Language(resource[ResourcePrefix.Length..], reader);
        }
    }
}
