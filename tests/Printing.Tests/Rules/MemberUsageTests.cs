namespace Actors.Printing.Tests.Rules;

public sealed class MemberUsageTests
{
    [Fact]
    public void GetAllowance_DailyLimitOfZeroInAnExceededMonth_NamesTheBlock()
    {
        var usage = new MemberUsage(
            Member: 7,
            OwnLimit: 10,
            Granted: 0,
            Printed: 12,
            GeneralLimit: null,
            Released: 0,
            UsedThisMonth: 12,
            UsedToday: 0,
            OwnDailyLimit: 0,
            GeneralDailyLimit: null
        );

        var allowance = usage.GetAllowance(new PrintingOptions(), reservedSheets: 0);

        Assert.Equal(new(Limit: 0, Left: -2, IsDaily: true), allowance);
    }
}
