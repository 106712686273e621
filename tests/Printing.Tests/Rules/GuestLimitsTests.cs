namespace Actors.Printing.Tests.Rules;

public sealed class GuestLimitsTests
{
    private static readonly GuestSettings s_settings = new(
        IsEnabled: true,
        SheetsPerDevice: 10,
        SheetsPerAddress: 15,
        SheetsInTotal: 30
    );

    [Theory]
    [InlineData("ada", "library", 2)]
    [InlineData("ada", "mobile", 2)]
    [InlineData("new", "library", 4)]
    [InlineData("new", "mobile", 9)]
    public void CheckSheets_AfterEarlierPrints_AppliesTheTightestLimit(string device, string address, long left)
    {
        ImmutableArray<GuestUsage> used = [new("ada", "library", 8), new("bob", "library", 3), new("eve", "home", 10)];

        Assert.Equal((true, left), GuestLimits.CheckSheets(s_settings, used, [new(device, address, left)]));
        Assert.Equal((false, left), GuestLimits.CheckSheets(s_settings, used, [new(device, address, left + 1)]));
    }

    [Fact]
    public void CheckSheets_JobWithFilesOfSeveralGuests_CountsThemTogether()
    {
        ImmutableArray<GuestUsage> requested = [new("ada", "library", 8), new("bob", "library", 8)];

        Assert.False(GuestLimits.CheckSheets(s_settings, [], requested).Fits);
    }

    [Fact]
    public void CheckSheets_LimitLoweredBelowTheUsage_LeavesNoSheets() =>
        Assert.Equal(
            (false, 0L),
            GuestLimits.CheckSheets(s_settings, [new("ada", "library", 12)], [new("ada", "library", 1)])
        );

    [Theory]
    [InlineData("ada", "mobile", 20, false)]
    [InlineData("ada", "mobile", 21, true)]
    [InlineData("bob", "library", 21, true)]
    [InlineData("bob", "mobile", 90, false)]
    [InlineData("bob", "mobile", 91, true)]
    public void HasTooManyFiles_AtEachLimit_IsTrueBeyondIt(string device, string address, int files, bool expected) =>
        Assert.Equal(
            expected,
            GuestLimits.HasTooManyFiles(s_settings, [new(device, address, files)], "ada", "library")
        );

    [Theory]
    [InlineData(10, false)]
    [InlineData(11, true)]
    public void HasTooManyFiles_OtherAddressesReachedTheTotal_AllowsTenFiles(int files, bool expected)
    {
        ImmutableArray<GuestUsage> stored = [new("bob", "home", 15), new("eve", "work", 15), new("ada", "hall", files)];

        Assert.Equal(expected, GuestLimits.HasTooManyFiles(s_settings, stored, "ada", "hall"));
    }

    [Fact]
    public void HasTooManyRecords_OtherAddressesReachedTheTotal_IsFalse()
    {
        ImmutableArray<GuestUsage> records = [new("bob", "home", 150), new("eve", "work", 150), new("ada", "hall", 1)];

        Assert.False(GuestLimits.HasTooManyRecords(s_settings, records, "ada", "hall"));
    }
}
