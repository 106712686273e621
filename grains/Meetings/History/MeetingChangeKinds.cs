namespace Actors.Meetings;

/// <summary>The kinds of entries in a meeting's history.</summary>
public static class MeetingChangeKinds
{
    public const string ConferenceEnded = "conferenceEnded";
    public const string RecordingDeleted = "recordingDeleted";

    internal const string Created = "created";
    internal const string Moved = "moved";
    internal const string Edited = "edited";
    internal const string Cancelled = "cancelled";
    internal const string Closed = "closed";
    internal const string GuestAdded = "guestAdded";
    internal const string GuestRemoved = "guestRemoved";
    internal const string HostAdded = "hostAdded";
    internal const string HostRemoved = "hostRemoved";
    internal const string HostLeft = "hostLeft";
    internal const string InvitationQueued = "invitationQueued";
    internal const string Declined = "declined";
    internal const string DeclineWithdrawn = "declineWithdrawn";
    internal const string ParticipantErased = "participantErased";
    internal const string SharedLinkDisabled = "sharedLinkDisabled";
    internal const string SharedLinkEnabled = "sharedLinkEnabled";

    public static HistoryVocabulary Vocabulary { get; } =
        new(
            new Dictionary<string, LocalizableText>(StringComparer.Ordinal)
            {
                [Created] = Translatable("Meeting created"),
                [Moved] = Translatable("Meeting rescheduled"),
                [Edited] = Translatable("Meeting edited"),
                [Cancelled] = Translatable("Meeting cancelled"),
                [Closed] = Translatable("Meeting closed"),
                [ConferenceEnded] = Translatable("Conference ended"),
                [RecordingDeleted] = Translatable("Recording deleted"),
                [GuestAdded] = Translatable("Guest added"),
                [GuestRemoved] = Translatable("Guest’s link revoked"),
                [HostAdded] = Translatable("Host added"),
                [HostRemoved] = Translatable("Host’s link revoked"),
                [HostLeft] = Translatable("Host’s link ended with their account or role"),
                [InvitationQueued] = Translatable("Invitation queued"),
                [Declined] = Translatable("Guest cannot come"),
                [DeclineWithdrawn] = Translatable("Guest can come after all"),
                [ParticipantErased] = Translatable("A participant’s data was erased"),
                [SharedLinkDisabled] = Translatable("Shared link disabled"),
                [SharedLinkEnabled] = Translatable("Shared link enabled"),
            },
            new Dictionary<string, LocalizableText>(StringComparer.Ordinal)
            {
                ["name"] = Translatable("Subject"),
                ["duration"] = Translatable("Duration in minutes"),
                ["place"] = Translatable("Place"),
                ["prepare"] = Translatable("What to bring"),
                ["waitForAgent"] = Translatable("Wait for the host"),
                ["allowRecording"] = Translatable("Allow recording"),
                ["notBefore"] = Translatable("Valid from"),
                ["notAfter"] = Translatable("Open until"),
            }
        );
}
