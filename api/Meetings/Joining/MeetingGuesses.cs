namespace Actors.Api.Meetings;

/// <summary>The secrets of the Meetings module that callers could guess.</summary>
internal static class MeetingGuesses
{
    public static readonly GuessKind Meetings = new("meetings", MeetingScopes.Read, MeetingScopes.Write);
}
