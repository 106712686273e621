namespace Actors.SystemKit;

/// <summary>A zone of a test campaign.</summary>
/// <param name="Policy">The entry policy, as it appears in JSON.</param>
/// <param name="Max">The number of entries for the policy "limited".</param>
/// <param name="Types">The ticket types that may enter, or null for all.</param>
/// <param name="CheckOut">Whether attendees are checked out automatically at the end of the day.</param>
internal sealed record TestZone(
    string Id,
    string Policy,
    int? Max = null,
    string[]? Types = null,
    bool CheckOut = false
);
