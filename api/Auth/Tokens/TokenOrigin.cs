namespace Actors.Api.Auth;

/// <summary>The creator of a new credential and the limit on its lifetime.</summary>
/// <param name="CreatedBy">The creator's display text; null if unknown.</param>
/// <param name="NotAfter">The latest allowed expiry; null for no limit.</param>
internal sealed record TokenOrigin(string? CreatedBy, DateTimeOffset? NotAfter = null)
{
    /// <summary>Returns the earlier of the requested expiry and <see cref="NotAfter"/>.</summary>
    public DateTimeOffset Limit(DateTimeOffset requested) => NotAfter < requested ? NotAfter.Value : requested;
}
