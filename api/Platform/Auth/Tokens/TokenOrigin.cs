namespace Actors.Api.Auth;

/// <summary>The creator of a new token or session, and the latest expiry that the creator may give it.</summary>
/// <param name="CreatedBy">A description of the creator, such as its token's name and id. Null if unknown.</param>
/// <param name="NotAfter">The latest allowed expiry; null for no limit.</param>
public sealed record TokenOrigin(string? CreatedBy, DateTimeOffset? NotAfter = null)
{
    /// <summary>The sentence that is emailed to the creator. It names what they did, in the console's words.</summary>
    public LocalizableText Notice { get; init; } = Translatable("An API key was created with your account.");

    /// <summary>Returns the ID in a <see cref="CreatedBy"/> of the form <c>name (id)</c>, or null.</summary>
    /// <remarks>The last parentheses count, because the name can contain others.</remarks>
    public static string? FindCreatorId(string? createdBy) =>
        createdBy?.Split('(') is [_, .., var last] ? last.Split(')')[0] : null;

    /// <summary>Returns the earlier of the requested expiry and <see cref="NotAfter"/>.</summary>
    public DateTimeOffset LimitExpiry(DateTimeOffset requested) => NotAfter < requested ? NotAfter.Value : requested;
}
