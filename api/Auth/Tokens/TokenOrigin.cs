namespace Actors.Api.Auth;

/// <summary>The creator of a new token or session, and the latest expiry that the creator may give it.</summary>
/// <param name="CreatedBy">A description of the creator, such as its token's name and id. Null if unknown.</param>
/// <param name="NotAfter">The latest allowed expiry; null for no limit.</param>
internal sealed record TokenOrigin(string? CreatedBy, DateTimeOffset? NotAfter = null)
{
    /// <summary>Returns the earlier of the requested expiry and <see cref="NotAfter"/>.</summary>
    public DateTimeOffset LimitExpiry(DateTimeOffset requested) => NotAfter < requested ? NotAfter.Value : requested;
}
