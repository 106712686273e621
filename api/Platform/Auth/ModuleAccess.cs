namespace Actors.Api.Auth;

/// <summary>The scopes and staff roles that a module declares.</summary>
public sealed record ModuleAccess
{
    /// <summary>The scopes that always apply to the whole installation.</summary>
    public IReadOnlyList<string> Scopes { get; init; } = [];

    /// <summary>The other scopes, which can be limited to certain campaigns.</summary>
    public IReadOnlyList<string> LimitableScopes { get; init; } = [];

    public IReadOnlyList<Role> Roles { get; init; } = [];
}
