using Actors.ApiKit.Simulation;

namespace Actors.Permits.Tests.Simulation;

/// <summary>The day on which a history starts.</summary>
internal enum Season
{
    MidJune,
    EndOfMonth,
    BeforeClockChange,
}

/// <summary>The people of the world. Each gets a permit in another way.</summary>
[Subject]
internal enum Applicant
{
    /// <summary>Has a permit number and a date of birth.</summary>
    Ada,

    /// <summary>Has only a reference of the office, and so gets a number and a check code.</summary>
    Bob,

    /// <summary>Has a dossier, which another program sends.</summary>
    Cleo,
}

/// <summary>The days of a term, relative to the start of the history.</summary>
internal enum Term
{
    Current,
    Past,
    EndsToday,
    Adjacent,
    AfterGap,
    Long,
}

/// <summary>The value in which a row or a form differs from the usual ones.</summary>
internal enum Variation
{
    Usual,
    OtherPurpose,
    OtherEmail,
    OtherPlate,
    OtherBirthDate,
}

/// <summary>An office that keeps permits.</summary>
internal sealed record PermitOffice(Season Season, bool SendsReminders, bool HasPermits) : Setup
{
    public DateOnly FirstDay =>
        Season switch
        {
            Season.MidJune => new(2027, 6, 14),
            Season.EndOfMonth => new(2027, 6, 29),
            _ => new(2027, 10, 29),
        };

    public override World CreateWorld() => new OfficeWorld(this);

    public PermitTerm GetDates(Term term)
    {
        var (starts, ends) = term switch
        {
            Term.Current => (-10, 2),
            Term.Past => (-10, -1),
            Term.EndsToday => (-10, 0),
            Term.Adjacent => (3, 5),
            Term.AfterGap => (7, 9),
            _ => (-10, 40),
        };
        return new(FirstDay.AddDays(starts), FirstDay.AddDays(ends));
    }
}
