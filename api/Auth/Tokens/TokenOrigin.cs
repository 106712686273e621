namespace Actors.Api.Auth;

/// <summary>Who is creating a token or session, and the latest time at which it may expire.</summary>
/// <param name="CreatedBy">The creator's display text; null if unknown.</param>
/// <param name="NotAfter">The latest allowed expiry; null for no limit.</param>
internal sealed record TokenOrigin(string? CreatedBy, DateTimeOffset? NotAfter = null)
{
    /// <summary>Returns the earlier of the requested expiry and <see cref="NotAfter"/>.</summary>
    public DateTimeOffset LimitExpiry(DateTimeOffset requested) => NotAfter < requested ? NotAfter.Value : requested;
}
