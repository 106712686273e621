using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

internal sealed class MeetingsPersonalData : ModulePersonalData
{
    public override string[] WebhookEvents =>
        [
            WebhookEventTypes.MeetingEnded,
            WebhookEventTypes.MeetingOutcome,
            WebhookEventTypes.MeetingDeclined,
            WebhookEventTypes.MeetingDeclineWithdrawn,
        ];

    public override StorageDeclaration[] Tables =>
        [
            new(
                "meeting",
                Deleted,
                "A meeting's name, its outcome, and the names and waiting time of its first guests"
            ),
            new("meeting_host", Deleted, "A host's name and staff account ID"),
            new("meeting_invitation", Pseudonymous, "The number of a link, and whether its latest email failed"),
            new("meeting_occurrence", Deleted, "The outcome of each date, and the subject and names of an earlier one"),
            new("meeting_record", Deleted, "Search words, email address and user ID"),
            new("meeting_recording_deletion", Pseudonymous, "The GUID of a meeting whose recordings are being deleted"),
            new("webhook_conference", Deleted, "The name of a running meeting"),
            new("bbb_server", NotPersonal, "Settings of BigBlueButton servers"),
        ];

    public override StorageDeclaration[] GrainStates =>
        [
            new("meeting", Blanked, "Names, parameters, metadata, personal links, attendance and waits"),
            new("hand-over", Pseudonymous, "The IDs of meetings and of their new host, until they are handed over"),
        ];

    public override string[] GetSiloSettings(MarkerScenario scenario) =>
        [
            $"--Bbb:Servers:visio:Url={scenario.Bbb.Address}",
            $"--Bbb:Servers:visio:Secret={scenario.Bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.2",
            "--Bbb:Timeout=00:00:30",
        ];

    public override Task PlantAsync(MarkerScenario scenario, Func<Task<StoredData>> readAsync) =>
        scenario.PlantMeetingsAsync(readAsync);

    public override Task StopActivityAsync(MarkerScenario scenario) => scenario.EndMeetingsAsync();
}
