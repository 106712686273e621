namespace Actors.Tallying.Tests.Api;

// How the values of a column are read.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("2036-03-30 24:00")]
    [InlineData("30.03.2036 24:00:00")]
    [InlineData("30/03/2036 à 24h")]
    public async Task Import_ValidUntil2400_IncludesTheWholeDay(string end)
    {
        Assert.Equal("2 new", await ImportAsync($"Name;Valid until\nAda;{end}\nBob;2036-03-30", "dates=dayFirst"));

        Assert.Single((await ListAttendeesAsync()).DistinctBy(holder => holder.ValidityEnd));
    }
}
