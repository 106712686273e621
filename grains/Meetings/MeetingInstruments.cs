using System.Diagnostics.Metrics;

namespace Actors.Meetings;

/// <summary>What meetings measure.</summary>
internal sealed class MeetingInstruments(IMeterFactory meters)
{
    public const string MeterName = "Actors.Meetings";

    public Counter<long> Joins { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero(
                "actors.meetings.joins",
                "People with a good link, by whether they got a conference.",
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
                "How often BigBlueButton servers were asked for their conferences.",
                "Done",
                "Failed"
            );
}
