namespace Actors.Api.Meetings;

/// <summary>
/// The values to set on a BigBlueButton server. Omitted properties keep their values, but a new <c>url</c> requires
/// <c>secret</c>.
/// </summary>
/// <param name="Url">The URL, usually ending with /bigbluebutton/ or /bigbluebutton/api, or only the host.</param>
/// <param name="Secret">The shared secret, as printed by bbb-conf --secret.</param>
/// <param name="Pool">The slug of the pool that the server belongs to, or an empty string for no pool.</param>
/// <param name="Weight">
/// The server's capacity relative to the others in its pool, 0 to 1,000. With 0, it gets no new conferences.
/// </param>
/// <param name="Algorithm">The checksum algorithm. The default for a new server is SHA-256.</param>
/// <param name="KeepPreviousSecret">
/// True, together with a new secret, keeps the old one too. Actors then uses whichever the server accepts. False drops
/// the old secret, and so does a new secret without this property.
/// </param>
public sealed record BbbServerRequest(
    [property: StringLength(500)] string? Url = null,
    [property:
        StringLength(200, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Secret = null,
    [property: StringLength(50)] string? Pool = null,
    [property: Range(0d, 1_000d)] double? Weight = null,
    BbbAlgorithm? Algorithm = null,
    bool? KeepPreviousSecret = null
)
{
    /// <summary>
    /// The parsed <c>Url</c>, or null unless it is an HTTP or HTTPS URL without credentials or a query.
    /// </summary>
    internal Uri? ParsedUrl => BbbAddress.Parse(Url);
}
