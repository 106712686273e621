namespace Actors.Api.Auth;

/// <summary>Who creates a credential, and how long it may last.</summary>
/// <param name="CreatedBy">The creator, as lists show it; null if unknown.</param>
/// <param name="NotAfter">The latest allowed expiry; null for no limit.</param>
internal sealed record TokenOrigin(string? CreatedBy, DateTimeOffset? NotAfter = null)
{
    /// <summary>The earlier of the requested expiry and <see cref="NotAfter"/>.</summary>
    public DateTimeOffset Limit(DateTimeOffset requested) => NotAfter < requested ? NotAfter.Value : requested;
}
