namespace Actors.Meetings;

/// <summary>A row of <see cref="MeetingRecordIndex"/>: a personal link, an attendee or the meeting's texts.</summary>
/// <param name="Link">The link's number, <see cref="NoLink"/> or <see cref="AttendeeWithoutLink"/>.</param>
/// <param name="SearchKey">The comparison keys of all words, with a space before and after each.</param>
/// <param name="Email">The link's email address in lower case, or null.</param>
internal sealed record MeetingRecord(
    Guid Id,
    Guid Meeting,
    int Link,
    string SearchKey,
    string? LinkId,
    string? Email,
    string? UserId
)
{
    public const int NoLink = 0;
    public const int AttendeeWithoutLink = -1;

    /// <summary>Returns a record's ID, which does not reveal the meeting's GUID.</summary>
    public static Guid GetId(Guid meeting, int link, DateTimeOffset created) =>
        HashedUuid.Create(Encoding.UTF8.GetBytes($"meeting-record {meeting:N} {link} {created.UtcTicks}"));

    public static IEnumerable<MeetingRecord> ListFor(Guid id, StoredMeeting? meeting, IEnumerable<StoredLink> links) =>
        meeting is null ? [] : links.Select(link => ForLink(id, link)).Prepend(ForMeeting(id, meeting));

    /// <summary>Returns the record ID of a person who joined through a shared link.</summary>
    public static Guid GetAttendeeId(Guid meeting, DateTimeOffset created, MeetingAttendee attendee) =>
        HashedUuid.Create(
            Encoding.UTF8.GetBytes($"meeting-attendee {meeting:N} {created.UtcTicks} {attendee.UserId} {attendee.Name}")
        );

    public static MeetingRecord ForAttendee(Guid meeting, AttendanceEntry entry) =>
        new(
            entry.Id,
            meeting,
            AttendeeWithoutLink,
            $" {GetWordKeys(entry.Name)} ",
            RemoveNul(entry.LinkId),
            Email: null,
            UserId: null
        );

    /// <summary>Creates the record of every text in which an API client can have named a person.</summary>
    public static MeetingRecord ForMeeting(Guid id, StoredMeeting meeting)
    {
        var content = meeting.Content;
        using var metadata = JsonDocument.Parse(content.Metadata);
        using var originalMetadata = JsonDocument.Parse(meeting.Original?.Metadata ?? "{}");
        var parameters = content.CreateParameters.Concat(content.UserParameters).Concat(content.AgentParameters);
        string?[] texts =
        [
            meeting.Original?.Name,
            .. meeting.FormerNames ?? [],
            content.Name,
            content.IdempotentId,
            content.UserFullName,
            content.AgentFullName,
            meeting.CancellationReason,
            .. parameters.Select(parameter => parameter.Value),
            .. GetValues(metadata.RootElement),
            .. GetValues(originalMetadata.RootElement),
        ];
        var key = $" {GetWordKeys(string.Join(' ', texts))} ";
        return new(GetId(id, NoLink, meeting.Created), id, NoLink, key, LinkId: null, Email: null, UserId: null);
    }

    public static MeetingRecord ForLink(Guid meeting, StoredLink link) =>
        new(
            GetId(meeting, link.Number, link.Created),
            meeting,
            link.Number,
            $" {GetWordKeys(link.Content.Name)} ",
            RemoveNul(link.Content.Id),
            RemoveNul(link.Content.Email?.ToLowerInvariant()),
            RemoveNul(link.Content.User)
        );

    /// <summary>Splits a text into words of letters and digits, and joins their comparison keys with spaces.</summary>
    public static string GetWordKeys(string text)
    {
        var separated = string.Concat(text.EnumerateRunes().Select(rune => IsPartOfWord(rune) ? rune : new Rune(' ')));
        return string.Join(' ', separated.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(NameKey.From));
    }

    /// <summary>A combining accent belongs to its word.</summary>
    private static bool IsPartOfWord(Rune rune) =>
        Rune.IsLetterOrDigit(rune) || Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark;

    private static string? RemoveNul(string? text) => text?.Replace("\0", "", StringComparison.Ordinal);

    private static IEnumerable<string> GetValues(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(property => GetValues(property.Value)),
            JsonValueKind.Array => json.EnumerateArray().SelectMany(GetValues),
            JsonValueKind.String or JsonValueKind.Number => [json.ToString()],
            _ => [],
        };
}
