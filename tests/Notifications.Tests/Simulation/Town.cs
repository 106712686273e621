using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>The evening on which a history starts.</summary>
internal enum Season
{
    MidJune,
    BeforeClocksGoBack,
    BeforeClocksGoForward,
}

/// <summary>The users of the portal.</summary>
[Subject]
internal enum Person
{
    Ada,
    Bob,
}

/// <summary>A browser, which can be a user's device, a public subscriber, or both.</summary>
[Subject]
internal enum Browser
{
    Phone,
    Tablet,
    Desktop,
    Firefox,
}

/// <summary>The public topics.</summary>
[Subject]
internal enum Topic
{
    Bins,
    Roads,
}

/// <summary>The recipients of a message.</summary>
[Subject]
internal enum Audience
{
    ToAda,
    ToBins,
    ToEveryone,
    ToGroup,
    ToRoads,
    ToBob,
    ToBoth,
}

/// <summary>A town that writes to its citizens.</summary>
/// <param name="IsUnreliable">Whether the push service is down at the start, so that deliveries wait.</param>
internal sealed record Town(Season Season, bool IsUnreliable) : Setup
{
    public DateOnly FirstDay =>
        Season switch
        {
            Season.MidJune => new(2027, 6, 13),
            Season.BeforeClocksGoBack => new(2027, 10, 30),
            _ => new(2027, 3, 27),
        };

    public override World CreateWorld() => new TownWorld(this);
}
