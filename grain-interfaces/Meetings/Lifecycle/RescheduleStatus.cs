namespace Actors.Meetings;

/// <summary>The result of moving a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.reschedule-status")]
public enum RescheduleStatus
{
    /// <summary>The meeting has the requested times.</summary>
    Done = 0,

    /// <summary>The meeting does not exist.</summary>
    UnknownMeeting = 1,

    /// <summary>The meeting is closed or cancelled.</summary>
    Closed = 2,

    /// <summary>The meeting would already be over.</summary>
    InThePast = 3,

    /// <summary>The links would expire before the meeting starts or opens.</summary>
    ClosesTooEarly = 4,

    /// <summary>The links would not work until the meeting is over.</summary>
    OpensTooLate = 5,

    /// <summary>Recording cannot change, because the conference is running or its server is unreachable.</summary>
    ConferenceNotEnded = 6,
}
