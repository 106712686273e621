using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>The monthly and the daily limit, as staff send and see them.</summary>
internal sealed record Limits(int? MonthlySheets, int? DailySheets)
{
    public static Limits Of(Limit limit) =>
        limit switch
        {
            Limit.TwelveAMonth => new(12, null),
            Limit.SixADay => new(null, 6),
            Limit.FourteenAMonthNineADay => new(14, 9),
            Limit.Zero => new(0, null),
            _ => new(null, null),
        };

    public static Limits Read(JsonNode view) => new((int?)view["monthlySheets"], (int?)view["dailySheets"]);

    /// <summary>Returns the limits that a member has regardless of the group's and the general ones.</summary>
    public static Limits ReadOwn(JsonNode member) =>
        new(
            member.Flag("hasOwnLimit") ? Read(member).MonthlySheets : null,
            member.Flag("hasOwnDailyLimit") ? Read(member).DailySheets : null
        );

    /// <summary>Returns these limits, with other ones in place of those that are not set.</summary>
    public Limits Or(Limits other) => new(MonthlySheets ?? other.MonthlySheets, DailySheets ?? other.DailySheets);
}
