namespace Actors.Tallying.Ticketing;

/// <summary>
/// The only code that reads or writes the pairs that describe the ticket itself: its number and its category. A missing
/// value is an empty string. <see cref="TicketHolder"/> does the same for the pairs that describe a person.
/// </summary>
public static class TicketKeys
{
    /// <summary>A key of the data. Only this spelling counts, because scanners read it from the QR code too.</summary>
    public const string Category = "category";

    /// <summary>The key of the ticket number in the metadata, as Actors writes it.</summary>
    public const string Reference = "reference";

    /// <summary>Returns whether a metadata key holds the ticket number. Case and padding do not count.</summary>
    public static bool IsReference(string key) =>
        key.AsSpan().Trim().Equals(Reference, StringComparison.OrdinalIgnoreCase);

    public static bool IsCategory(string key) => key == Category;

    public static string ReadReference(ImmutableArray<TextPair> metadata) => FindReference(metadata)?.Value ?? "";

    public static string ReadCategory(ImmutableArray<TextPair> data) => data.GetField(Category);

    /// <summary>Sets the ticket number. The replaced one does not stay behind under another spelling.</summary>
    public static ImmutableArray<TextPair> WriteReference(ImmutableArray<TextPair> metadata, string value)
    {
        var old = FindReference(metadata);
        if (old?.Value == value)
        {
            return metadata;
        }

        return (old is { Key: not Reference } ? metadata.Remove(old) : metadata).SetField(Reference, value);
    }

    public static ImmutableArray<TextPair> WriteCategory(ImmutableArray<TextPair> data, string value) =>
        data.SetField(Category, value);

    /// <summary>Adds a ticket's category and number to a new holder's pairs, unless those state their own.</summary>
    public static TicketFields PassOn(CertificateInfo ticket, TicketFields newHolder)
    {
        var (data, metadata) = newHolder;
        if (!data.Any(pair => IsCategory(pair.Key)))
        {
            data = WriteCategory(data, ReadCategory(ticket.Data));
        }

        if (!metadata.Any(pair => IsReference(pair.Key)) && FindReference(ticket.Metadata) is { } number)
        {
            metadata = metadata.Add(number);
        }

        return new(data, metadata);
    }

    /// <summary>Of several spellings, the first that has a value counts.</summary>
    private static TextPair? FindReference(ImmutableArray<TextPair> metadata)
    {
        foreach (var pair in metadata)
        {
            if (pair.Value.Length > 0 && IsReference(pair.Key))
            {
                return pair;
            }
        }

        return null;
    }
}
