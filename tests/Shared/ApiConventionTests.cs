namespace Actors.ApiKit;

/// <summary>Each test project runs this, so that a module's own tests report a route that breaks the rules.</summary>
[Slow]
public sealed class ApiConventionTests
{
    [Fact]
    public async Task OwnApi_FollowsTheConventions()
    {
        var contract = await ApiContract.GetPublishedAsync();

        var violations = ApiConventions.Check(contract.Own).ToList();

        Assert.NotEmpty(contract.Own.Operations);
        Assert.True(violations.Count == 0, string.Join('\n', violations));
    }
}
