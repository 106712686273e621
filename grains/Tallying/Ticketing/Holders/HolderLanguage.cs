namespace Actors.Tallying.Ticketing;

/// <summary>Reads the language that staff, an import or an API client entered in a ticket's fields.</summary>
internal static class HolderLanguage
{
    /// <summary>"Language" alone is not a key, because it can be the subject of a course or of a guided tour.</summary>
    private static readonly string[] s_keys =
    [
        NameKey.From("locale"),
        NameKey.From("preferred language"),
        NameKey.From("langue préférée"),
    ];

    /// <summary>Returns the language's code, or null if no field names an available language.</summary>
    public static string? Find(CertificateInfo ticket) =>
        ticket
            .Metadata.Concat(ticket.Data)
            .Where(pair => s_keys.Contains(NameKey.From(pair.Key), StringComparer.Ordinal))
            .Select(pair => Languages.FindByTagOrName(pair.Value)?.Code)
            .FirstOrDefault(code => code is not null);
}
