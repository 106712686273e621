using System.Text.Json.Serialization;

namespace Actors.Storage;

/// <summary>A signed-in browser session in the console.</summary>
/// <param name="Id">The session's public id.</param>
/// <param name="Subject">
/// The id of the token or staff account that opened the session, or <c>oidc:</c> followed by the user's id at the
/// identity provider.
/// </param>
/// <param name="Name">The name of the token or user.</param>
/// <param name="Scopes">The granted scopes.</param>
/// <param name="ExpiresAt">When the session expires, regardless of activity.</param>
/// <param name="IdleExpiresAt">When the session expires if the user stays inactive.</param>
public sealed record StaffSession(
    string Id,
    string Subject,
    string Name,
    IReadOnlyList<string> Scopes,
    DateTimeOffset ExpiresAt,
    DateTimeOffset IdleExpiresAt
)
{
    /// <summary>When the user signed in, or null until the session is stored.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>The IP address from which the user signed in, or null if unknown.</summary>
    public string? Address { get; init; }

    /// <summary>The browser and the operating system, such as <c>Firefox, Windows</c>, or null if unknown.</summary>
    public string? Browser { get; init; }

    /// <summary>The current roles of the staff account, or null if the session has no account.</summary>
    public IReadOnlyList<RoleAssignment>? Roles { get; init; }

    /// <summary>The stamp of the staff account at sign-in. It is stored, but not read back.</summary>
    [JsonIgnore]
    public string? AccountStamp { get; init; }
}
