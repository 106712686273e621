namespace Actors.Permits;

/// <summary>The filter for listing alerts. A null member matches all alerts.</summary>
/// <param name="IsOpen">True for open alerts, false for closed ones.</param>
public sealed record AlertFilter(
    string? Group = null,
    AlertCode? Code = null,
    bool? IsOpen = null,
    AlertMail? Mail = null
);
