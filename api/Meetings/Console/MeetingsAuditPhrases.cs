using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Meetings;

/// <summary>The phrases in which the console shows the audited actions for meetings.</summary>
internal static class MeetingsAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        new(Translatable("Viewed meetings"), "List /console/meetings", "GET /api/meetings"),
        new(Translatable("Created a meeting"), "Create /console/meetings", "POST /bbb/*/meeting"),
        new(Translatable("Rescheduled a meeting"), "Reschedule", "POST /bbb/*/meeting/*/reschedule"),
        new(Translatable("Cancelled a meeting"), "CancelMeeting", "POST /bbb/*/meeting/*/cancel"),
        new(Translatable("Viewed a meeting’s recordings"), "ListRecordings", "GET /bbb/*/meeting/*/recordings"),
        new(Translatable("Deleted a recording"), "DeleteRecording", "DELETE /bbb/*/meeting/*/recordings/*"),
        new(Translatable("Confirmed that a removed server’s recordings are deleted"), "ConfirmRecordingsDeleted"),
        new(Translatable("Ended a meeting"), "End /console/meetings", "POST /bbb/*/meeting/*/end"),
        new(
            Translatable("Viewed a meeting’s participants"),
            "GetAttendance",
            "ListLinks",
            "GET /bbb/*/meeting/*/attendance",
            "GET /bbb/*/meeting/*/links"
        ),
        new(Translatable("Created a meeting link"), "AddLink", "POST /bbb/*/meeting/*/links"),
        new(Translatable("Revoked a meeting link"), "RevokeLink", "DELETE /bbb/*/meeting/*/links/*"),
        new(
            Translatable("Sent a meeting invitation"),
            "Invite /console/meetings",
            "POST /bbb/*/meeting/*/links/*/invitation"
        ),
        new(Translatable("Added a BigBlueButton server"), "Add /console/meetings", "PUT /api/meetings/servers/*"),
        new(
            Translatable("Changed a BigBlueButton server"),
            "Change /console/meetings",
            "PATCH /api/meetings/servers/*"
        ),
        new(
            Translatable("Removed a BigBlueButton server"),
            "Remove /console/meetings",
            "DELETE /api/meetings/servers/*"
        ),
        new(
            Translatable("Tested a BigBlueButton server"),
            "Test /console/meetings",
            "TestBbb",
            "POST /api/meetings/servers/*/test",
            "POST /api/settings/tests/bbb"
        ),
    ];
}
