namespace Actors.Api.Meetings;

/// <summary>Identifies the meeting that a request is about.</summary>
/// <param name="Id">Null if the request's GUID is malformed, which counts as an unknown meeting.</param>
/// <param name="Slug">The server or pool that the meeting must belong to, or null for any.</param>
internal sealed record MeetingReference(Guid? Id, string? Slug = null)
{
    /// <summary>Reads the parameters of a <c>/bbb</c> path.</summary>
    public static MeetingReference Parse(string slug, string guid) => new(ParseGuid(guid), slug);

    /// <summary>Parses a GUID in the hyphenated format used in meeting URLs. Returns null for anything else.</summary>
    public static Guid? ParseGuid(string text) => Guid.TryParseExact(text, "D", out var guid) ? guid : null;
}
