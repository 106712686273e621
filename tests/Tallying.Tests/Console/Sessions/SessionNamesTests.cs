using Actors.Api.StaffConsole.Tallying.Common;

namespace Actors.Tallying.Tests.StaffConsole;

public sealed class SessionNamesTests
{
    private static readonly DateTimeOffset s_start = new(2027, 3, 24, 13, 30, 0, TimeSpan.Zero);

    /// <remarks>The clocks of Paris change on 28 March.</remarks>
    [Theory]
    [InlineData(167, 1, "Each session: 14:30–15:30", "Wed 31 Mar")]
    [InlineData(168, 1, null, "Wed 31 Mar, 15:30–16:30")]
    [InlineData(2, 1, "Wednesday 24 March 2027", "16:30–17:30")]
    [InlineData(24 * 364, 1, "Each session: 14:30–15:30", "Wed 22 Mar 2028")]
    [InlineData(24, 25, null, "Thursday 25 March 2027, 14:30 – Friday 26 March 2027, 15:30")]
    public void Format_BesideAnotherSession_LeavesOutOnlyWhatBothShare(
        int hoursLater,
        int hoursLong,
        string? shared,
        string name
    )
    {
        var second = new TimeWindow(s_start.AddHours(hoursLater), s_start.AddHours(hoursLater + hoursLong));
        TimeWindow[] rows = [new(s_start, s_start.AddHours(1)), second];

        var names = new SessionNames(Language.English, new("Europe/Paris"), new(2027, 1, 4), rows);

        Assert.Equal((shared, name), (names.Shared, names.Format(second)));
    }
}
