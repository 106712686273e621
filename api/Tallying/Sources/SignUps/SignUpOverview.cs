namespace Actors.Api.Tallying.Sources;

/// <summary>A campaign's sign-up settings, and how its places are used.</summary>
/// <param name="Url">The public page. It is not found while the campaign is unpublished.</param>
/// <param name="Types">The places of each public ticket type.</param>
public sealed record SignUpOverview(
    string Url,
    SignUpPhase Phase,
    SignUpSettings Settings,
    PlaceCount Places,
    IReadOnlyList<PlaceCount> Types
)
{
    /// <summary>The session whose places these are, or null if the campaign has no upcoming session.</summary>
    public Guid? SessionId => Session?.Id;

    internal EventSession? Session { get; init; }
}
