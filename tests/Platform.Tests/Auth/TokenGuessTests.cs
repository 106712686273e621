namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Tests that rate limiting invalid tokens by IP address does not block valid tokens from the same address.
/// </summary>
public sealed class TokenGuessTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Get_ValidTokenFromARateLimitedAddress_Succeeds()
    {
        await using var api = new AdjustableClockApi();
        api.Settings["Limits:Misses"] = "2";
        api.AdvanceClockToNextMultipleOf(AttemptTable.WindowLength);
        HttpStatusCode[] expected =
        [
            HttpStatusCode.Unauthorized,
            HttpStatusCode.Unauthorized,
            HttpStatusCode.TooManyRequests,
        ];
        using var stranger = api.CreateClientWithToken("a-wrong-token-of-some-length");
        foreach (var status in expected)
        {
            using var problem = await stranger.GetAsync("/api/tokens".ToUri(), Cancellation);
            Assert.Equal(status, problem.StatusCode);
        }

        using var staff = api.CreateClientWithToken();
        using var response = await staff.GetAsync("/api/tokens".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }
}
