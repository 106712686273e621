using Actors.Api.StaffConsole;

namespace Actors.Platform.Tests.StaffConsole;

public sealed class AddressFiltersTests
{
    private string _written = "";

    [Fact]
    public void Suggest_EntersTheAddressOnlyWithTheUsersNextChange()
    {
        var filters = Open("/list");

        filters.DateText("day").Suggest("2027-03-01");
        Assert.Empty(_written);

        filters.Flag("mine").Value = true;
        Assert.Equal("/list?day=2027-03-01&mine=true", _written);
    }

    [Fact]
    public void Value_Set_IsRestoredFromTheAddressAndOmitsDefaults()
    {
        var filters = Open("/list?mine=true");
        filters.Date("from").Value = new(2027, 3, 1);
        filters.Choice<DayOfWeek>("day").Value = DayOfWeek.Sunday;
        filters.Number("year", [2026, 2027], 2027).Value = 2026;
        filters.Flag("mine").Value = false;

        var restored = Open(_written);

        Assert.Equal("/list?from=2027-03-01&day=sunday&year=2026", _written);
        Assert.Equal(new DateOnly(2027, 3, 1), restored.Date("from").Value);
        Assert.Equal(DayOfWeek.Sunday, restored.Choice<DayOfWeek>("day").Value);
        Assert.Equal(2026, restored.Number("year", [2026, 2027], 2027).Value);
    }

    [Theory]
    [InlineData("")]
    [InlineData("99")]
    [InlineData("%00%ff%")]
    [InlineData("9999-12-31")]
    [InlineData("true&x=sunday")]
    public void Value_InvalidInTheAddress_IsTheDefault(string text)
    {
        var filters = Open($"/list?x={text}");

        Assert.Equal("open", filters.Choice("x", [new("open", "Open"), new("all", "All")]).Value);
        Assert.Equal(2027, filters.Number("x", [2026, 2027], 2027).Value);
        Assert.Null(filters.Choice<DayOfWeek>("x").Value);
        Assert.Null(filters.Date("x").Value);
        Assert.Null(filters.Id("x").Value);
        Assert.False(filters.Flag("x").Value);
    }

    [Fact]
    public void Date_WhoseYearIsBeingTyped_IsKept()
    {
        var filters = Open("/list");

        filters.Date("from").Value = new(20, 3, 1);

        Assert.Equal(new DateOnly(20, 3, 1), filters.Date("from").Value);
    }

    [Theory]
    [InlineData("/list", false, 1)]
    [InlineData("/other?mine=true", true, 1)]
    [InlineData("/list?mine=true&new=true", true, 0)]
    public void Follow_Link_RenewsThePageOnlyForAnotherPathOrFilter(string link, bool isMine, int revision)
    {
        var filters = Open("/list");
        filters.Flag("mine").Value = true;

        filters.Follow(new($"http://localhost{link}"));

        Assert.Equal((isMine, revision), (filters.Flag("mine").Value, filters.Revision));
    }

    private AddressFilters Open(string address) =>
        new(new($"http://localhost{address}"), (path, query) => _written = path + query);
}
