using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>The people of the world. Each has an address, and may bring a child or a nameless companion.</summary>
[Subject]
internal enum Person
{
    Ada,
    Bob,
    Cleo,
    Dan,
}

/// <summary>One of the three sessions. In an event without sessions, each stands for the event.</summary>
[Subject]
internal enum Slot
{
    First,
    Second,
    Third,
}

/// <summary>When the sessions are.</summary>
internal enum Timetable
{
    Daily,
    BackToBack,
    Overlapping,
    Overnight,
    NightOfClockChange,
    NoSessions,
}

/// <summary>How long before the first session a history starts.</summary>
internal enum Lead
{
    DoorsOpen,
    TwoDaysAhead,
}

/// <summary>Who has a place in the first session at the start.</summary>
internal enum Crowd
{
    Empty,
    OneBooked,
    Full,
    OneWaiting,
}

/// <summary>The entry rules of the main zone.</summary>
internal enum Entrance
{
    DefaultRules,
    OnlyOnce,
    NightlyCheckOut,
    EnforcedCapacity,
}

/// <summary>An event with a sign-up page, two doors, and two places in each session.</summary>
internal sealed record Fair(Timetable Timetable, Lead Lead, Crowd Crowd, Entrance Entrance) : Setup
{
    public const int Places = 2;

    public bool HasSessions => Timetable is not Timetable.NoSessions;

    public DateOnly FirstDay => Timetable is Timetable.NightOfClockChange ? new(2027, 10, 30) : new(2027, 6, 16);

    public DateTimeOffset Start =>
        GetTimes(Slot.First).From - (Lead is Lead.DoorsOpen ? TimeSpan.FromMinutes(50) : TimeSpan.FromDays(2));

    public override World CreateWorld() => new FairWorld(this);

    public TimeWindow GetTimes(Slot slot)
    {
        var index = (int)slot;
        var (from, until) = Timetable switch
        {
            Timetable.BackToBack => (10 + (2 * index), 12 + (2 * index)),
            Timetable.Overlapping => (10 + index, 12 + index),
            Timetable.Overnight or Timetable.NightOfClockChange => (22 + (24 * index), 32 + (24 * index)),
            _ => (10 + (24 * index), 12 + (24 * index)),
        };
        return new(World.At(FirstDay, from), World.At(FirstDay, until));
    }
}
