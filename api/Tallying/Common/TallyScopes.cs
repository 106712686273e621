namespace Actors.Api.Tallying.Common;

/// <summary>The scopes and roles of the Tallying module.</summary>
public static class TallyScopes
{
    public const string Admin = "tally.admin";
    public const string Read = "tally.read";
    public const string Write = "tally.write";

    /// <summary>Allows finding single attendees and checking them in and out, but not listing them.</summary>
    public const string Desk = "tally.desk";

    public static ModuleAccess Access { get; } =
        new()
        {
            LimitableScopes = [Admin, Read, Write, Desk],
            Roles =
            [
                new("tallying", Translatable("Organises events"), Read, Write, Admin),
                new("desk", Translatable("Finds and checks in attendees"), Desk),
            ],
        };
}
