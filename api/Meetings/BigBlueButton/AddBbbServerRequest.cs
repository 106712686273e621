namespace Actors.Api.Meetings;

/// <summary>The request body for adding a BigBlueButton server.</summary>
/// <param name="Name">1 to 50 letters, digits, - or _.</param>
/// <param name="Url">The HTTP or HTTPS URL, usually ending with /bigbluebutton/.</param>
/// <param name="Secret">The shared secret, as printed by bbb-conf --secret.</param>
/// <param name="Pool">The slug of the pool that the server belongs to, if any.</param>
/// <param name="Weight">The capacity relative to the other servers in the pool, 0 to 1,000. The default is 1.</param>
/// <param name="Algorithm">The checksum algorithm. The default is SHA-256.</param>
public sealed record AddBbbServerRequest(
    [property: StringLength(50)] string Name,
    string Url,
    string Secret,
    string? Pool = null,
    double? Weight = null,
    BbbAlgorithm? Algorithm = null
)
{
    /// <summary>Returns the values that <see cref="BbbServerService"/> validates and stores.</summary>
    internal BbbServerRequest ToValues() => new(Url, Secret, Pool, Weight, Algorithm);
}
