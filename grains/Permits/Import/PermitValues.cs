namespace Actors.Permits;

/// <summary>
/// Reads and sets the values of a permit, other than its dates, by the names of their columns' fields.
/// </summary>
/// <remarks>No value is an empty string. A <see cref="PermitBaseline"/> stores the names.</remarks>
internal static class PermitValues
{
    private static readonly Dictionary<string, Accessor> s_standard = new(StringComparer.Ordinal)
    {
        [PermitColumns.LastName.Name] = new(
            entry => entry.LastName,
            (entry, text) => entry with { LastName = text ?? "" }
        ),
        [PermitColumns.FirstName.Name] = new(
            entry => entry.FirstName,
            (entry, text) => entry with { FirstName = text ?? "" }
        ),
        [PermitColumns.BirthDate.Name] = new(
            entry => entry.BirthDate?.ToString("O", CultureInfo.InvariantCulture),
            (entry, text) => entry with { BirthDate = text is null ? null : ParseDate(text) }
        ),
        [PermitColumns.Email.Name] = new(entry => entry.Email, (entry, text) => entry with { Email = text }),
        [PermitColumns.Locale.Name] = new(entry => entry.Locale, (entry, text) => entry with { Locale = text }),
        [PermitColumns.Purpose.Name] = new(entry => entry.Purpose, (entry, text) => entry with { Purpose = text }),
        [PermitColumns.Siret.Name] = new(entry => entry.Siret, (entry, text) => entry with { Siret = text }),
        [PermitColumns.Reference.Name] = new(
            entry => entry.Reference,
            (entry, text) => entry with { Reference = text }
        ),
        [KindColumn.Field.Name] = new(entry => entry.Kind, (entry, text) => entry with { Kind = text }),
    };

    public static IEnumerable<string> StandardNames => s_standard.Keys;

    public static string GetValue(this PermitEntry entry, string name) =>
        (s_standard.TryGetValue(name, out var accessor) ? accessor.Get(entry) : entry.Details?.Find(GetDetailId(name)))
        ?? "";

    public static PermitEntry WithValue(this PermitEntry entry, string name, string value)
    {
        if (s_standard.TryGetValue(name, out var accessor))
        {
            return accessor.Set(entry, value.Length == 0 ? null : value);
        }

        var id = GetDetailId(name);
        var others = entry.Details?.Without(id)?.Items ?? [];
        return entry with { Details = PermitDetails.From(others.Add(new(id, value))) };
    }

    /// <summary>Takes the values of some fields from another entry, even if they are empty.</summary>
    public static PermitEntry WithValues(this PermitEntry entry, PermitEntry source, IEnumerable<string> names) =>
        names
            .Where(name => entry.GetValue(name) != source.GetValue(name))
            .Aggregate(entry, (changed, name) => changed.WithValue(name, source.GetValue(name)));

    /// <summary>Returns the names of the fields that have a value.</summary>
    public static IEnumerable<string> ListFilled(this PermitEntry entry) =>
        s_standard
            .Keys.Where(name => entry.GetValue(name).Length > 0)
            .Concat((entry.Details?.Items ?? []).Select(item => DetailColumns.Prefix + item.Id));

    public static bool IsValue(string name) =>
        s_standard.ContainsKey(name) || name.StartsWith(DetailColumns.Prefix, StringComparison.Ordinal);

    private static string GetDetailId(string name) => name[DetailColumns.Prefix.Length..];

    private static DateOnly ParseDate(string text) => DateOnly.ParseExact(text, "O", CultureInfo.InvariantCulture);

    private sealed record Accessor(Func<PermitEntry, string?> Get, Func<PermitEntry, string?, PermitEntry> Set);
}
