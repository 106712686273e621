namespace Actors.Api.Auth;

/// <summary>The scopes of the Tallying module.</summary>
internal static class TallyScopes
{
    public const string Admin = "tally.admin";
    public const string Read = "tally.read";
    public const string Write = "tally.write";

    /// <summary>Allows finding single attendees and checking them in and out, but not listing them.</summary>
    public const string Desk = "tally.desk";
}
