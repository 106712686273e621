namespace Actors.Printing.Tests.Rules;

public sealed class MemberDisplayNameTests
{
    [Theory]
    [InlineData("1015042", "IVANOV …42")]
    [InlineData("001015042", "IVANOV …42")]
    [InlineData("1042", "IVANOV …")]
    [InlineData("0000042", "IVANOV …")]
    [InlineData("00-01 42", "IVANOV …")]
    public void GetDisplayName_ANumber_NeverShowsEnoughToSignIn(string number, string expected) =>
        Assert.Equal(expected, MemberDirectory.GetDisplayName(new(7, "IVANOV", number, null)));
}
