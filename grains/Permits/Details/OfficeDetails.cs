namespace Actors.Permits;

/// <summary>The rules for an office's own details.</summary>
public static class OfficeDetails
{
    /// <summary>Keeps the form short, and a permit's search text within the size of an index entry.</summary>
    /// <remarks>It limits the details of all permits, and those that each kind has beside them.</remarks>
    public const int MaxCount = 8;
    public const int MaxNameLength = 60;

    /// <summary>An import would read a column with such a name as a standard field, which may be public.</summary>
    private static readonly HashSet<string> s_reservedNames =
    [
        .. PermitColumns
            .All.Concat(ExportedPermitColumns.All)
            .SelectMany(field => field.GetKnownHeaders())
            .Select(NameKey.From),
    ];

    public static string CreateId(string name) => NameKey.From(name).ToLowerInvariant();

    /// <summary>Returns a detail whose ID is not in use, not even by a detail that has been renamed.</summary>
    public static OfficeDetail Create(string name, IReadOnlyList<OfficeDetail> existing)
    {
        var id = CreateId(name);
        for (var suffix = 2; existing.Any(detail => detail.Id == id); suffix++)
        {
            id = $"{CreateId(name)}{suffix}";
        }

        return new(id, name);
    }

    /// <summary>Returns why an office cannot have these details, or null.</summary>
    public static LocalizableText? FindError(IReadOnlyList<OfficeDetail> details)
    {
        var counts = details.SelectMany(detail => detail.Kinds ?? [""]).CountBy(kind => kind, StringComparer.Ordinal);
        if (counts.Any(count => count.Value > MaxCount))
        {
            return Translatable("Permits can have at most {max} extra details.", MaxCount);
        }

        var names = new HashSet<string>(s_reservedNames, StringComparer.Ordinal);
        foreach (var name in details.Select(detail => detail.Name))
        {
            if (name.Length > MaxNameLength || !TextRules.IsValidName(name) || !name.Any(char.IsLetterOrDigit))
            {
                return Translatable("An extra detail needs a name of at most {max} characters.", MaxNameLength);
            }

            if (!names.Add(NameKey.From(name)))
            {
                return Translatable("“{name}” already stands for another field. Use a more specific name.", name);
            }
        }

        return null;
    }

    /// <summary>Returns a permit's values for these details, labelled with their names.</summary>
    public static IEnumerable<DossierField> Label(this IEnumerable<OfficeDetail> details, PermitDetails? values) =>
        details
            .Select(detail => new DossierField(detail.Name, values?.Find(detail.Id) ?? ""))
            .Where(field => field.Value.Length > 0);

    /// <summary>Returns the search keys of a value, which can be a list such as the plates of two cars.</summary>
    internal static IEnumerable<string> GetKeys(string value) =>
        value.Split(',', ';', '/').Append(value).Select(NameKey.From).Distinct(StringComparer.Ordinal);
}
