namespace Actors.Api.Auth;

/// <summary>The scopes of the Permits module.</summary>
internal static class PermitScopes
{
    public const string Read = "permits.read";
    public const string Write = "permits.write";
    public const string Admin = "permits.admin";
}
