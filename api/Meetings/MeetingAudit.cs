namespace Actors.Api.Meetings;

/// <summary>The actions that the audit log records for meetings.</summary>
internal static class MeetingAudit
{
    public static readonly AuditAction ViewMeetings = new(
        "meetings.view_meetings",
        Translatable("Viewed meetings"),
        consoleName: "List"
    );
    public static readonly AuditAction ExportOutcomes = new(
        "meetings.export_outcomes",
        Translatable("Exported the outcomes of meetings")
    );
    public static readonly AuditAction CreateMeeting = new(
        "meetings.create_meeting",
        Translatable("Created a meeting"),
        consoleName: "Create"
    );
    public static readonly AuditAction AssignHost = new("meetings.assign_host", Translatable("Chose a meeting’s host"));
    public static readonly AuditAction HandOver = new("meetings.hand_over", Translatable("Handed over meetings"));
    public static readonly AuditAction Reschedule = new("meetings.reschedule", Translatable("Rescheduled a meeting"));
    public static readonly AuditAction CancelMeeting = new(
        "meetings.cancel_meeting",
        Translatable("Cancelled a meeting")
    );
    public static readonly AuditAction ListRecordings = new(
        "meetings.list_recordings",
        Translatable("Viewed a meeting’s recordings")
    );
    public static readonly AuditAction DeleteRecording = new(
        "meetings.delete_recording",
        Translatable("Deleted a recording")
    );
    public static readonly AuditAction ConfirmRecordingsDeleted = new(
        "meetings.confirm_recordings_deleted",
        Translatable("Confirmed that a removed server’s recordings are deleted")
    );
    public static readonly AuditAction EndMeeting = new(
        "meetings.end_meeting",
        Translatable("Ended a meeting"),
        consoleName: "End"
    );
    public static readonly AuditAction ViewParticipants = new(
        "meetings.view_participants",
        Translatable("Viewed a meeting’s participants"),
        consoleName: "ListLinks"
    );
    public static readonly AuditAction AddLink = new("meetings.add_link", Translatable("Created a meeting link"));
    public static readonly AuditAction EnableSharedLink = new(
        "meetings.enable_shared_link",
        Translatable("Enabled the shared link of a meeting")
    );
    public static readonly AuditAction RequireInvitation = new(
        "meetings.require_invitation",
        Translatable("Disabled the shared link of a meeting")
    );
    public static readonly AuditAction RevokeLink = new("meetings.revoke_link", Translatable("Revoked a meeting link"));
    public static readonly AuditAction SendInvitation = new(
        "meetings.send_invitation",
        Translatable("Sent a meeting invitation"),
        consoleName: "Invite"
    );
    public static readonly AuditAction AddServer = new(
        "meetings.add_server",
        Translatable("Added a BigBlueButton server"),
        consoleName: "Add"
    );
    public static readonly AuditAction ChangeServer = new(
        "meetings.change_server",
        Translatable("Changed a BigBlueButton server"),
        consoleName: "Change"
    );
    public static readonly AuditAction RemoveServer = new(
        "meetings.remove_server",
        Translatable("Removed a BigBlueButton server"),
        consoleName: "Remove"
    );
    public static readonly AuditAction TestServer = new(
        "meetings.test_server",
        Translatable("Tested a BigBlueButton server"),
        consoleName: "Test"
    );

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction ListClashes = ViewMeetings.WithConsoleName("ListClashes");
    public static readonly AuditAction PreviewHandOver = ViewMeetings.WithConsoleName("PreviewHandOver");
    public static readonly AuditAction ListHosts = ViewMeetings.WithConsoleName("ListHosts");
    public static readonly AuditAction ListWaiting = ViewMeetings.WithConsoleName("ListWaiting");
    public static readonly AuditAction GetAttendance = ViewParticipants.WithConsoleName("GetAttendance");
    public static readonly AuditAction TestBbb = TestServer.WithConsoleName("TestBbb");
}
