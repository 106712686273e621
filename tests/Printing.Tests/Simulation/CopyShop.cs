using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>The day on which a history starts.</summary>
internal enum Season
{
    MidJune,
    EndOfMonth,

    /// <summary>The next day has 25 hours, and is the last of its month.</summary>
    BeforeClockChange,
}

/// <summary>The limits of a member, or of all members.</summary>
internal enum Limit
{
    TwelveAMonth,
    SixADay,
    FourteenAMonthNineADay,
    Zero,
    None,
}

/// <summary>The people whom staff can list as members. Cleo is not listed at first.</summary>
[Subject]
internal enum Person
{
    Ada,
    Bob,
    Cleo,
}

/// <summary>The documents of the members and of two guests, Gus and Gwen. The values are their pages.</summary>
[Subject]
internal enum Document
{
    AdasLetter = 2,
    AdasThesis = 6,
    BobsForm = 3,
    CleosNote = 1,
    GussMap = 4,
    GwensPlan = 5,
}

internal enum Terminal
{
    /// <summary>Uses the hub, and prints through CUPS, so it counts each sheet and sees a jam.</summary>
    Kiosk,

    /// <summary>Uses the hub too, and knows only what it has handed to the printer.</summary>
    Browser,

    /// <summary>Uses print-api's WebSocket, and prints whatever it downloads.</summary>
    Windows,
}

/// <summary>A room with a print terminal of each kind, and a help desk.</summary>
internal sealed record CopyShop(Season Season, Limit GeneralLimit, bool KioskIsSingleSided) : Setup
{
    public DateOnly FirstDay =>
        Season switch
        {
            Season.MidJune => new(2027, 6, 14),
            Season.EndOfMonth => new(2027, 6, 30),
            _ => new(2027, 10, 30),
        };

    public override World CreateWorld() => new ShopWorld(this);
}
