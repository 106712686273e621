namespace Actors.Platform.Tests.Limits;

/// <summary>
/// Tests that requests for IDs that do not exist do not fill the silo's memory with grain activations.
/// </summary>
[Slow]
public sealed class UnknownKeyTests(UnknownKeyTests.ApiWithoutRateLimit api)
    : IClassFixture<UnknownKeyTests.ApiWithoutRateLimit>
{
    /// <summary>Twice the limit of <see cref="EmptyActivationLimiter"/>, because deactivation takes a moment.</summary>
    private const int MaxNewActivations = 200;

    private const int RequestCount = MaxNewActivations + 50;

    public static TheoryData<string, bool> PathsWithGrainKeys =>
        new(ModuleFacts.All.SelectMany(module => module.PathsWithGrainKeys));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Requests each path with many made-up IDs. In a path, {0} stands for a random UUID, {1} for a random PIN, and {2}
    /// for a counter.
    /// </summary>
    [Theory]
    [MemberData(nameof(PathsWithGrainKeys))]
    public async Task Get_ManyUnknownIds_LeavesFewGrainsActive(string path, bool needsToken)
    {
        using var client = needsToken ? api.CreateClientWithToken() : api.CreateClient();
        var management = api.Services.GetRequiredService<IGrainFactory>().GetGrain<IManagementGrain>(0);
        var before = await management.GetTotalActivationCount(Cancellation);

        for (var i = 1; i <= RequestCount; i++)
        {
            var code = new string(Random.Shared.GetItems("ACDEFHJKMNPRTVWXY".AsSpan(), 6));
            var address = string.Format(CultureInfo.InvariantCulture, path, Guid.NewGuid(), code, i);
            using var response = await client.GetAsync(address.ToUri(), Cancellation);
            Assert.Contains((int)response.StatusCode, (int[])[401, 404]);
        }

        Assert.InRange(
            await management.GetTotalActivationCount(Cancellation) - before,
            int.MinValue,
            MaxNewActivations
        );
    }

    /// <summary>An API without the failed-attempt limit, which simulates an attacker with many IP addresses.</summary>
    public sealed class ApiWithoutRateLimit : ApiFactory
    {
        public ApiWithoutRateLimit() => Settings["Limits:Misses"] = "1000000";
    }
}
