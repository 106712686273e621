namespace Actors.Api.Tallying.Ticketing;

/// <summary>The content of a certificate.</summary>
public record CertificateRequest
{
    /// <summary>The fields in the QR code, such as <c>name</c>. Anyone who scans the code can read them.</summary>
    public IReadOnlyDictionary<string, string?>? Data { get; init; }

    /// <summary>The fields that are not in the QR code, such as <c>email</c>.</summary>
    public IReadOnlyDictionary<string, string?>? Metadata { get; init; }

    /// <summary>The inclusive start, in ISO 8601. Without an offset, it is in the campaign's time zone.</summary>
    public string? ValidityStart { get; init; }

    /// <summary>The exclusive end, in ISO 8601. A date without a time includes that whole day.</summary>
    public string? ValidityEnd { get; init; }

    /// <summary>The ID of the ticket type. Null keeps the type, and an empty string removes it.</summary>
    public string? Type { get; init; }

    /// <summary>The text that the door must confirm. Null keeps the note, and an empty string removes it.</summary>
    public string? Note { get; init; }

    /// <summary>Whether the certificate is refused at every door, or null to keep that setting.</summary>
    public bool? Blocked { get; init; }

    /// <summary>Up to 5 barcodes of other ticket shops. Null keeps them, and an empty array removes them.</summary>
    public string[]? Barcodes { get; init; }

    /// <summary>The session, which then sets the validity. Null keeps it, and an empty string removes it.</summary>
    public string? SessionId { get; init; }

    /// <summary>
    /// Instead of one session, <c>every</c> (the holder is expected and has a place at each) or <c>any</c> (neither).
    /// Null keeps the choice, and an empty string removes it.
    /// </summary>
    public string? Sessions { get; init; }

    /// <summary>Returns the edit for the properties <c>sessionId</c> and <c>sessions</c> of any request.</summary>
    /// <param name="path">What precedes their names in an error.</param>
    /// <exception cref="ProblemException">One is not valid, or they contradict each other.</exception>
    internal static TicketEdit ParseSession(string? sessionId, string? sessions, string path = "")
    {
        Guid? id = sessionId switch
        {
            null => null,
            "" => Guid.Empty,
            _ when Uuids.TryParse(sessionId, out var parsed) => parsed,
            _ => throw ProblemException.ForField($"{path}sessionId", TallyProblems.SessionUnknown.Title),
        };
        if (string.IsNullOrEmpty(sessions))
        {
            return new(SessionId: id, Scope: sessions is null ? null : SessionScope.NotChosen);
        }

        var scope = SessionScopes.Parse(sessions);
        if (scope is SessionScope.NotChosen)
        {
            throw ProblemException.ForField($"{path}sessions", Translatable("'sessions' must be every or any."));
        }

        return string.IsNullOrEmpty(sessionId)
            ? new(SessionId: Guid.Empty, Scope: scope)
            : throw ProblemException.ForField(
                $"{path}sessions",
                Translatable("Set either 'sessionId', for one session, or 'sessions', but not both.")
            );
    }

    internal static ImmutableArray<TextPair> ToPairs(IReadOnlyDictionary<string, string?>? fields) =>
        fields is null ? [] : [.. fields.Select(field => new TextPair(field.Key, field.Value ?? ""))];

    /// <param name="timeZone">The time zone for times without an offset.</param>
    /// <exception cref="ProblemException">A property is not valid.</exception>
    internal CertificateBody ToBody(TimeZoneInfo timeZone)
    {
        if (!Times.TryParse(ValidityStart, timeZone, out var start))
        {
            throw ProblemException.ForField("validityStart", Translatable("'validityStart' must be an ISO 8601 time."));
        }

        if (!Times.TryParseEnd(ValidityEnd, timeZone, out var end))
        {
            throw ProblemException.ForField("validityEnd", Translatable("'validityEnd' must be an ISO 8601 time."));
        }

        if (start >= end)
        {
            throw ProblemException.ForField(
                "validityEnd",
                Translatable("'validityEnd' must be after 'validityStart'.")
            );
        }

        var body = new CertificateBody
        {
            Data = ToPairs(Data),
            Metadata = ToPairs(Metadata),
            ValidityStart = start,
            ValidityEnd = end,
            Type = Type,
            Note = Note,
            Blocked = Blocked,
            Barcodes = Barcodes,
            Additions = ParseSession(SessionId, Sessions),
        };
        body.EnsureFieldsAreValid();
        return body;
    }
}
