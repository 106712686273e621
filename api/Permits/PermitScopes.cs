namespace Actors.Api.Permits;

/// <summary>The scopes and roles of the Permits module.</summary>
internal static class PermitScopes
{
    public const string Read = "permits.read";
    public const string Write = "permits.write";
    public const string Admin = "permits.admin";

    /// <summary>Finds one permit at a time in the console. It allows no list, export or change.</summary>
    public const string Lookup = "permits.lookup";

    public static ModuleAccess Access { get; } =
        new()
        {
            Scopes = [Read, Write, Admin, Lookup],
            Roles =
            [
                new(PermitStaffMails.Role, Translatable("Handles permits"), Read, Write, Admin),
                new("warden", Translatable("Only looks up permits, as a warden"), Lookup),
            ],
        };
}
