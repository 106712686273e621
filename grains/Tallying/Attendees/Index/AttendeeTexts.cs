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
    public static AttendeeTexts From(Attendee attendee)
    {
        var holder = attendee.Certificate.ReadHolder();
        var name = attendee.Name;
        var nameKey = Actors.NameKey.From(name);
        return new(
            attendee.Certificate.Id,
            ColumnText.Truncate(name),
            holder.Email.Length > 0 ? ColumnText.Truncate(holder.Email) : null,
            ColumnText.Truncate(nameKey),
            ColumnText.Truncate(holder.HasName ? holder.Name.SortKey : nameKey),
            attendee.SearchKey
        );
    }
}
