namespace Actors;

/// <summary>Tells a small difference between two clocks from a time that a wrong clock has stored.</summary>
public static class ClockSkew
{
    /// <summary>The most by which the clocks of a working cluster differ.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns whether something that has already happened is dated in the future. The clock was then ahead, and has
    /// been set back since. Such a time must not delay or limit anything.
    /// </summary>
    public static bool IsMisdated(this DateTimeOffset happenedAt, DateTimeOffset now) => happenedAt - now > Tolerance;
}
