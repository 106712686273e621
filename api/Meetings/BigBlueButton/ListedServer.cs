namespace Actors.Api.Meetings;

/// <summary>A BigBlueButton server and its last known status.</summary>
/// <param name="Url">The server's URL.</param>
/// <param name="Slugs">The pools that contain the server, or its own name if it is in no pool.</param>
/// <param name="FromSettings">Whether the server is defined in the settings, which makes it read-only.</param>
/// <param name="HasPreviousSecret">Whether the previous secret is tried too, during a rotation.</param>
public sealed record ListedServer(
    string Name,
    string Url,
    IReadOnlyList<string> Slugs,
    BbbAlgorithm Algorithm,
    double Weight,
    bool FromSettings,
    BbbServerStatus Status,
    bool HasPreviousSecret
)
{
    /// <summary>Whether the server should be working and is not. A drained one may be switched off.</summary>
    internal bool NeedsAttention => Weight > 0 && !Status.Answers;
}
