namespace Actors.Tallying.Sources;

/// <summary>
/// Keyed hashes of the values that a ticket got from the shop. Any other value on the ticket is an edit by staff.
/// </summary>
/// <remarks>While a ticket is being written, a field has both its old and its new value.</remarks>
internal sealed class ShopBaseline(CertificateSecret secret, IEnumerable<string> entries) : IBaseline<ShopField>
{
    private static readonly ShopField[] s_personal =
    [
        ShopField.Name,
        ShopField.Email,
        ShopField.Booking,
        ShopField.Note,
    ];

    private readonly SortedSet<string> _entries = new(entries, StringComparer.Ordinal);

    public static ShopBaseline From(CertificateSecret secret, ShopTicketRow row) =>
        new(secret, $"{row.Baseline} {row.Person}".Split(' ', StringSplitOptions.RemoveEmptyEntries));

    public bool Knows(ShopField field) => _entries.Any(entry => IsOf(field, entry));

    public bool Has(ShopField field, string value) => _entries.Contains(ToEntry(field, value));

    /// <summary>The booking does not show this, because staff can change it.</summary>
    /// <remarks>The order is stored after the certificate, so a row can lack it after a crash.</remarks>
    public bool MayBeInOrder(string code) => !Knows(ShopField.Order) || Has(ShopField.Order, code);

    public void Add(ShopField field, string value) => _entries.Add(ToEntry(field, value));

    public void Remove(ShopField field) => _entries.RemoveWhere(entry => IsOf(field, entry));

    public void Set(ShopField field, string value)
    {
        Remove(field);
        Add(field, value);
    }

    public ShopTicketRow WriteTo(ShopTicketRow row)
    {
        var byIsPersonal = _entries.ToLookup(entry => Array.Exists(s_personal, field => IsOf(field, entry)));
        return row with
        {
            Baseline = string.Join(' ', byIsPersonal[false]),
            Person = string.Join(' ', byIsPersonal[true]),
        };
    }

    private static bool IsOf(ShopField field, string entry) => entry.StartsWith($"{field}:", StringComparison.Ordinal);

    private string ToEntry(ShopField field, string value) =>
        value.Length == 0 ? $"{field}:" : $"{field}:{secret.HashImportedValue(value)}";
}
