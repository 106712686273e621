using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>Describes where the audit log has the texts that API clients and staff chose for a meeting.</summary>
internal static class MeetingAuditTraces
{
    /// <summary>The paths of the meeting routes and console pages contain this text.</summary>
    private const string MeetingPath = "/meeting";

    /// <summary>
    /// Returns the trace of a link's ID, which can be a name. It is limited to the actions on links, because other
    /// events may have the same word.
    /// </summary>
    public static AuditTrace ForLink(LinkDefinition link) =>
        new(link.Id, ["/links", "AddLink", "RevokeLink", "Invite /console/meetings"]);

    public static IEnumerable<AuditTrace> ForMeeting(MeetingInfo meeting) =>
        (meeting.FormerNames ?? [])
            .Concat([meeting.Content.Name, meeting.Content.IdempotentId])
            .Select(text => new AuditTrace(text, [MeetingPath]));
}
