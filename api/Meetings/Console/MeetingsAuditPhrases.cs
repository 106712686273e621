using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Meetings;

/// <summary>The phrases in which the console shows the audited actions for meetings.</summary>
internal static class MeetingsAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        new(
            Translatable("Viewed meetings"),
            "List /console/meetings",
            "ListWaiting",
            "ListHosts",
            "ListClashes",
            "PreviewHandOver",
            "ReadMeeting",
            "GET /api/meetings",
            "GET /api/meetings/*"
        ),
        new(Translatable("Created a meeting"), "Create /console/meetings", "POST /api/meetings", "POST /bbb/*/meeting"),
        new(Translatable("Chose a meeting’s host"), "AssignHost"),
        new(Translatable("Handed over meetings"), "HandOver /console/meetings"),
        new(
            Translatable("Rescheduled a meeting"),
            "Reschedule",
            "POST /api/meetings/*/reschedule",
            "POST /bbb/*/meeting/*/reschedule"
        ),
        new(
            Translatable("Cancelled a meeting"),
            "CancelMeeting",
            "POST /api/meetings/*/cancel",
            "POST /bbb/*/meeting/*/cancel"
        ),
        new(
            Translatable("Viewed a meeting’s recordings"),
            "ListRecordings",
            "GET /api/meetings/*/recordings",
            "GET /bbb/*/meeting/*/recordings"
        ),
        new(
            Translatable("Deleted a recording"),
            "DeleteRecording",
            "DELETE /api/meetings/*/recordings/*",
            "DELETE /bbb/*/meeting/*/recordings/*"
        ),
        new(
            Translatable("Confirmed that a removed server’s recordings are deleted"),
            "ConfirmRecordingsDeleted",
            "DELETE /api/meetings/removed-servers/*"
        ),
        new(
            Translatable("Ended a meeting"),
            "End /console/meetings",
            "POST /api/meetings/*/end",
            "POST /api/meetings/*/close",
            "POST /bbb/*/meeting/*/end"
        ),
        new(
            Translatable("Viewed a meeting’s participants"),
            "GetAttendance",
            "ListLinks",
            "GET /api/meetings/*/attendance",
            "GET /bbb/*/meeting/*/attendance",
            "GET /api/meetings/*/links",
            "GET /api/meetings/*/links/*",
            "GET /bbb/*/meeting/*/links"
        ),
        new(
            Translatable("Created a meeting link"),
            "AddLink",
            "POST /api/meetings/*/links",
            "POST /bbb/*/meeting/*/links"
        ),
        new(
            Translatable("Enabled the shared link of a meeting"),
            "EnableSharedLink",
            "DELETE /api/meetings/*/invitation-only"
        ),
        new(
            Translatable("Disabled the shared link of a meeting"),
            "RequireInvitation",
            "PUT /api/meetings/*/invitation-only"
        ),
        new(
            Translatable("Revoked a meeting link"),
            "RevokeLink",
            "DELETE /api/meetings/*/links/*",
            "DELETE /bbb/*/meeting/*/links/*"
        ),
        new(
            Translatable("Sent a meeting invitation"),
            "Invite /console/meetings",
            "POST /api/meetings/*/links/*/invitation",
            "POST /bbb/*/meeting/*/links/*/invitation"
        ),
        new(
            Translatable("Added a BigBlueButton server"),
            "Add /console/meetings",
            "POST /api/meetings/servers",
            "PUT /api/meetings/servers/*"
        ),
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
