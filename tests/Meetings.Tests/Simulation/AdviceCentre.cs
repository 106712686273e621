using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>The meetings that can exist. Their times overlap.</summary>
[Subject]
internal enum Topic
{
    Housing,
    Taxes,
}

/// <summary>The people of the world. Each gets another kind of link.</summary>
[Subject]
internal enum Person
{
    /// <summary>A guest with a reusable link.</summary>
    Ada,

    /// <summary>A guest with a single-use link.</summary>
    Bob,

    /// <summary>A guest without an email address, whose link has its own period.</summary>
    Cleo,

    /// <summary>A host with a staff account.</summary>
    Hugo,

    /// <summary>Another host with a staff account.</summary>
    Iris,

    /// <summary>A host from outside.</summary>
    Otto,
}

/// <summary>What is kept for only one day.</summary>
internal enum Retention
{
    KeepsAll,
    ShortMeetings,
    ShortRecordings,
}

/// <summary>An advice centre that holds video appointments.</summary>
/// <param name="ClockChanges">Whether the meetings are in the hour that the end of summer time repeats.</param>
/// <param name="LimitsJoining">Whether the links work only around the time of their meeting.</param>
/// <param name="HasPool">Whether there are two BigBlueButton servers.</param>
/// <param name="HidesConferences">Whether the servers list no conferences, as a load balancer may do.</param>
/// <param name="FollowsUp">Whether the portal asks for reminder emails and the button "I cannot come".</param>
internal sealed record AdviceCentre(
    Retention Retention,
    bool ClockChanges,
    bool LimitsJoining,
    bool WaitsForHost,
    bool HasPool,
    bool HidesConferences,
    bool FollowsUp
) : Setup
{
    /// <summary>The start of the first meeting.</summary>
    public DateTimeOffset FirstStart =>
        ClockChanges ? new(2027, 10, 31, 0, 45, 0, TimeSpan.Zero) : new(2027, 6, 14, 8, 0, 0, TimeSpan.Zero);

    public override World CreateWorld() => new CentreWorld(this);
}
