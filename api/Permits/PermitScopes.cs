namespace Actors.Api.Permits;

/// <summary>The scopes and roles of the Permits module.</summary>
internal static class PermitScopes
{
    public const string Read = "permits.read";
    public const string Write = "permits.write";
    public const string Admin = "permits.admin";

    public static ModuleAccess Access { get; } =
        new()
        {
            Scopes = [Read, Write, Admin],
            Roles = [new("permits", Translatable("Handles permits"), Read, Write, Admin)],
        };
}
