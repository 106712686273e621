namespace Actors.Tallying.Tests.Rules;

public sealed class DayNamesTests
{
    /// <summary>Wednesday 16 to Saturday 19 June.</summary>
    private static readonly DateOnly[] s_days = [.. Enumerable.Range(16, 4).Select(day => new DateOnly(2027, 6, day))];

    [Theory]
    [InlineData("Wednesday", "16")]
    [InlineData("Pass JEUDI (réduit)", "17")]
    [InlineData("Samstagsticket", "19")]
    [InlineData("Thu + Sat", "17 19")]
    [InlineData("Wed–Fri", "16 17 18")]
    [InlineData("du jeudi au samedi", "17 18 19")]
    [InlineData("Do-Sa", "17 18 19")]
    [InlineData("Day 2", "17")]
    [InlineData("day-3", "18")]
    [InlineData("Jours 1 et 3", "16 18")]
    [InlineData("Tag 2-4", "17 18 19")]
    [InlineData("Day 1 to Day 3", "16 17 18")]
    [InlineData("J2", "17")]
    [InlineData("2ème jour", "17")]
    [InlineData("Zweiter Tag", "17")]
    [InlineData("Day two", "17")]
    [InlineData("Day 1 - 25 €", "16")]
    [InlineData("1 day – Friday", "18")]
    [InlineData("June 17th", "17")]
    [InlineData("18. Juni", "18")]
    [InlineData("16-18 juin", "16 17 18")]
    [InlineData("17/06/2027", "17")]
    [InlineData("17.6. - 19.6.", "17 18 19")]
    [InlineData("2027-06-19", "19")]
    [InlineData("Pass 2 jours", "")]
    [InlineData("3-day pass", "")]
    [InlineData("1 day 2 adults", "")]
    [InlineData("Tarif FR", "")]
    [InlineData("Black Friday offer", "")]
    [InlineData("Early bird until 17 June", "")]
    [InlineData("Pass sauf samedi", "")]
    [InlineData("Sunday", "")]
    [InlineData("学生", "")]
    public void Find_Name_ReturnsTheDaysThatItMeans(string name, string expected) =>
        Assert.Equal(expected, string.Join(' ', DayNames.Find(name, s_days).Select(day => day.Day)));
}
