namespace Actors.Api.Tallying.Doors;

/// <summary>One item of a <see cref="WalkInsRequest"/>.</summary>
/// <param name="Key">The certificate's UUID as the reader wrote it. It identifies the item in the response.</param>
/// <param name="Certificate">The certificate's UUID, or null if it is not a version 4 UUID.</param>
/// <param name="Name">The first name and the surname, or null if they are not valid.</param>
/// <param name="Email">The email address, or null if it is missing or not valid.</param>
/// <param name="Type">The ID of the ticket type, or null if it is missing or not a valid ID.</param>
/// <param name="Warning">The code for an address or type that was dropped, or null.</param>
/// <param name="IsCancelled">Whether the reader has taken the walk-in back.</param>
/// <param name="SessionId">
/// The session that the reader chose, <see cref="Guid.Empty"/> if it found none, or null if it does not say.
/// </param>
/// <param name="Timestamp">The reader's time of the visit, in Unix seconds, or null.</param>
internal sealed record WalkInItem(
    string Key,
    Guid? Certificate,
    string? Name,
    string? Email,
    string? Type,
    string? Warning,
    bool IsCancelled,
    Guid? SessionId,
    double? Timestamp
)
{
    private const int MaxKeyLength = 64;
    private const int MaxNamePartLength = 100;
    private const int MaxEmailLength = 254;

    /// <summary>
    /// The version of random UUIDs. Imports and replacements derive UUIDs of version 8, which a reader must not take
    /// before their certificates exist.
    /// </summary>
    private const int RandomUuidVersion = 4;

    /// <summary>Parses an item. Returns null if it has no key under which an outcome could be reported.</summary>
    public static WalkInItem? Parse(JsonElement item)
    {
        if (
            item.ValueKind != JsonValueKind.Object
            || ReadLine(item, "certificate", MaxKeyLength) is not { Length: > 0 } key
        )
        {
            return null;
        }

        var isRandom = Uuids.TryParse(key, out var id) && id.Version == RandomUuidVersion;
        var emailText = ReadLine(item, "email", MaxEmailLength);
        var email = ParseEmail(emailText);
        var typeText = ReadLine(item, "type", MaxKeyLength);
        var type = TextRules.IsSlug(typeText) ? typeText : null;
        string? warning = null;
        if (email is null && emailText is not "")
        {
            warning = "email_invalid";
        }
        else if (type is null && typeText is not "")
        {
            warning = "type_invalid";
        }

        var isCancelled = item.TryGetProperty("cancelled", out var flag) && flag.ValueKind == JsonValueKind.True;
        return new WalkInItem(
            key,
            isRandom ? id : null,
            ReadName(item),
            email,
            type,
            warning,
            isCancelled,
            ReadSession(item),
            item.TryGetProperty("timestamp", out var stated)
            && stated.ValueKind is JsonValueKind.Number
            && stated.TryGetDouble(out var seconds)
                ? seconds
                : null
        );
    }

    /// <summary>Returns when the visitor came, corrected for the reader's clock. It is never in the future.</summary>
    /// <param name="readerNow">See <see cref="WalkInsRequest.Now"/>.</param>
    public DateTimeOffset GetVisitTime(DateTimeOffset now, double? readerNow)
    {
        var age = (readerNow ?? now.ToUnixTimeSeconds()) - Timestamp;
        return age > 0 ? now.AddSeconds(-Math.Min(age.Value, now.ToUnixTimeSeconds())) : now;
    }

    private static Guid? ReadSession(JsonElement item)
    {
        if (item.TryGetProperty("sessionId", out var value) && value.ValueKind == JsonValueKind.Null)
        {
            return Guid.Empty;
        }

        return Guid.TryParse(ReadLine(item, "sessionId", MaxKeyLength), out var id) ? id : null;
    }

    private static string? ParseEmail(string? text) =>
        !string.IsNullOrEmpty(text) && MailAddresses.IsValid(text) ? MailAddresses.Parse(text).Address : null;

    private static string? ReadName(JsonElement item)
    {
        var firstName = ReadLine(item, "firstName", MaxNamePartLength);
        var surname = ReadLine(item, "surname", MaxNamePartLength);
        var name = TicketHolder.JoinParts(firstName, surname);
        return firstName is null || surname is null || !TextRules.HasVisibleCharacter(name) ? null : name;
    }

    /// <summary>Returns a trimmed line, an empty string if the property is missing, or null if it is invalid.</summary>
    private static string? ReadLine(JsonElement item, string name, int maxLength)
    {
        try
        {
            var text = item.TryGetProperty(name, out var value) ? value.GetString() : null;
            var line = text?.Trim() ?? "";
            return line.Length <= maxLength && TextRules.IsSingleLine(line) ? line : null;
        }
        catch (InvalidOperationException)
        {
            // The value is not a string, or contains a lone surrogate.
            return null;
        }
    }
}
