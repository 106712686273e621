namespace Actors.Api.Meetings;

/// <summary>The scopes and roles of the Meetings module.</summary>
internal static class MeetingScopes
{
    public const string Read = "meetings.read";
    public const string Write = "meetings.write";
    public const string Manage = "meetings.manage";

    public static ModuleAccess Access { get; } =
        new()
        {
            Scopes = [Read, Write, Manage],
            Roles = [new(MeetingHost.StaffRole, Translatable("Arranges meetings"), Read, Write, Manage)],
        };
}
