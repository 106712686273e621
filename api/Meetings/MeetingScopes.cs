namespace Actors.Api.Auth;

/// <summary>The scopes of the Meetings module.</summary>
internal static class MeetingScopes
{
    public const string Read = "meetings.read";
    public const string Write = "meetings.write";
    public const string Manage = "meetings.manage";
}
