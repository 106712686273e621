namespace Actors.Api.Tallying.Common;

/// <summary>The subjects of this module's status findings.</summary>
internal static class TallyingSubjects
{
    public const string Readers = "readers";
    public const string Campaigns = "campaigns";
    public const string SignUps = "sign-ups";
    public const string LostTickets = "lost-tickets";
}
