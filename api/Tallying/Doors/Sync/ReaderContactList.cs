using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>When each of a campaign's readers was last online, earliest first.</summary>
internal sealed record ReaderContactList(IReadOnlyList<ReaderContactItem> Readers)
{
    /// <param name="viewer">The UUID of the reader that asks.</param>
    public static ReaderContactList From(IEnumerable<ReaderContact> contacts, Guid viewer)
    {
        var items = contacts
            .OrderBy(static contact => contact.At)
            .Select(contact => new ReaderContactItem(
                ReaderRules.GetPublicId(contact.Reader, viewer),
                contact.Name,
                Times.ToUnixSeconds(contact.At)
            ));
        return new([.. items]);
    }
}

/// <summary>When a reader was last online.</summary>
/// <param name="Contact">The time in Unix seconds.</param>
internal sealed record ReaderContactItem(
    Guid Reader,
    [property: JsonPropertyName("reader_name")] string ReaderName,
    decimal Contact
);
