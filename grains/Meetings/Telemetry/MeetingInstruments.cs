using System.Diagnostics.Metrics;

namespace Actors.Meetings;

/// <summary>The metrics for meetings.</summary>
public sealed class MeetingInstruments(IMeterFactory meters)
{
    public const string MeterName = "Actors.Meetings";

    public Counter<long> Joins { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.meetings.joins",
                "Join attempts with a valid link, by outcome.",
                nameof(MeetingStatus.Done),
                nameof(MeetingStatus.Refused),
                nameof(MeetingStatus.Unavailable),
                nameof(MeetingStatus.NoServer)
            );

    public Counter<long> Polls { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.meetings.polls",
                "Polls of BigBlueButton servers, by outcome.",
                "Done",
                "Failed"
            );
}
