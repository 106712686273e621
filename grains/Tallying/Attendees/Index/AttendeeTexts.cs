namespace Actors.Tallying.Attendees;

/// <summary>The columns of <c>tally_attendee</c> that follow from a ticket's holder.</summary>
internal sealed record AttendeeTexts(
    Guid Certificate,
    string Name,
    string? Email,
    string NameKey,
    string SurnameKey,
    string SearchKey
)
{
    /// <summary>The search key is in an index with the name, and PostgreSQL limits the size of an index row.</summary>
    private const int MaxSearchKeyLength = 600;

    public static AttendeeTexts From(Attendee attendee)
    {
        var holder = attendee.Certificate.ReadHolder();
        var name = holder.GetDisplayName(attendee.Certificate.Id, attendee.Certificate.Booking?.BuyerName);
        var nameKey = Actors.NameKey.From(name);
        return new(
            attendee.Certificate.Id,
            ColumnText.Truncate(name),
            holder.Email.Length > 0 ? ColumnText.Truncate(holder.Email) : null,
            ColumnText.Truncate(nameKey),
            ColumnText.Truncate(holder.HasName ? holder.Name.SortKey : nameKey),
            BuildSearchKey(attendee, nameKey, holder.Email)
        );
    }

    /// <summary>Returns the column <c>reference</c>.</summary>
    public static string? GetReference(ImmutableArray<TextPair> metadata) =>
        TicketKeys.ReadReference(metadata) is { Length: > 0 } number ? ColumnText.Truncate(number) : null;

    /// <summary>Returns the text that searches match: as many of the ticket's normalised values as fit.</summary>
    private static string BuildSearchKey(Attendee attendee, string nameKey, string email)
    {
        var certificate = attendee.Certificate;
        List<string> keys = [ColumnText.Truncate(nameKey)];
        var length = keys[0].Length;
        Add(email.Length > 0 ? email : null);
        Add(GetReference(certificate.Metadata));
        Add(certificate.Booking?.Reference);
        Add(certificate.Booking?.BuyerEmail);
        Add(certificate.Booking?.BuyerName);
        foreach (var pair in certificate.Data.AddRange(certificate.Metadata))
        {
            Add(pair.Value);
        }

        return string.Join(' ', keys);

        void Add(string? text)
        {
            var key = text is null ? null : ColumnText.Truncate(Actors.NameKey.From(text));
            if (key is not null && length + key.Length < MaxSearchKeyLength && !keys.Contains(key))
            {
                keys.Add(key);
                length += 1 + key.Length;
            }
        }
    }
}
