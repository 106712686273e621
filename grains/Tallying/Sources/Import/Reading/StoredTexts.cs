namespace Actors.Tallying.Sources;

/// <summary>Lets a row share its texts with the ticket of the same name, so that a plan holds them only once.</summary>
internal sealed class StoredTexts
{
    private readonly Dictionary<string, CertificateInfo> _byName;

    public StoredTexts(IReadOnlyList<CertificateInfo> tickets)
    {
        _byName = new(tickets.Count, StringComparer.Ordinal);
        foreach (var ticket in tickets)
        {
            _byName[ticket.NameOrEmpty] = ticket;
        }
    }

    public PersonName Share(PersonName name) =>
        _byName.ContainsKey(name.Full)
            ? new(Share(name, name.Given), Share(name, name.Surname), Share(name, name.Full))
            : name;

    /// <summary>Returns a text that equals the given one.</summary>
    public string Share(PersonName holder, string text) =>
        text.Length > 0 && _byName.TryGetValue(holder.Full, out var ticket)
            ? Find(ticket.Data, text) ?? Find(ticket.Metadata, text) ?? text
            : text;

    private static string? Find(ImmutableArray<TextPair> fields, string text)
    {
        foreach (var field in fields)
        {
            if (field.Value == text)
            {
                return field.Value;
            }
        }

        return null;
    }
}
