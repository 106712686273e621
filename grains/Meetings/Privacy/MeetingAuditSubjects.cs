namespace Actors.Meetings;

/// <summary>The subjects of audit events that API clients and staff chose, and that can therefore be names.</summary>
public static class MeetingAuditSubjects
{
    public static AuditSubject Link(string id) => new("links", id);

    /// <summary>
    /// A meeting's name or idempotent ID. The text is the subject, because a creation that failed has no meeting.
    /// </summary>
    public static AuditSubject Name(string text) => new("meeting-names", text);

    internal static IEnumerable<AuditSubject> ListNames(MeetingInfo meeting) =>
        (meeting.FormerNames ?? []).Concat([meeting.Content.Name, meeting.Content.IdempotentId]).Select(Name);
}
