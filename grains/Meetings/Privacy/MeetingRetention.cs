using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>The retention rules for meetings.</summary>
public static class MeetingRetention
{
    public static RetentionRule Meetings { get; } =
        new(
            "meetings",
            Translatable("Meetings"),
            Translatable(
                "A meeting is deleted with its personal links this long after it was closed, or else after its last "
                    + "planned date and its last use."
            ),
            TimeSpan.FromDays(365)
        )
        {
            Setting = "Bbb:KeepFor",
        };

    public static RetentionRule UnusedMeetings { get; } =
        new(
            "unused-meetings",
            Translatable("Meetings with distant dates"),
            Translatable(
                "A meeting that has not been used for this long is deleted even if its planned start or the end of "
                    + "its links is still ahead."
            ),
            TimeSpan.FromDays(730)
        )
        {
            Minimum = TimeSpan.FromDays(30),
        };

    public static RetentionRule Recordings { get; } =
        new(
            "meeting-recordings",
            Translatable("Meeting recordings and attendance"),
            Translatable(
                "Recordings on BigBlueButton, attendance times and waits are deleted this long after the conference, "
                    + "or with their meeting if that is earlier."
            ),
            TimeSpan.FromDays(365)
        );
}
