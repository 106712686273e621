namespace Actors.Permits.Tests.Api;

public sealed class LateSourceCheckTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Check_WhileTheSourceIsDown_SaysUpToWhenItsDataGoes()
    {
        var clock = new HostClock(new DateTimeOffset(2027, 6, 14, 8, 10, 0, TimeSpan.Zero));
        await using var kinto = await KintoDouble.StartAsync();
        await using var api = await ApiServer.StartAsync(
            clock.AddTo,
            $"--Permits:DS_API={kinto.Address}",
            "--Permits:DS_API_LOGIN=wif",
            "--Permits:DS_API_PASSWORD=sécret"
        );
        using var employer = api.CreateClient(admin: false);
        await clock.SettleAsync();
        await clock.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.Null((await CheckAsync())["may_be_outdated"]);

        var failedAt = clock.GetUtcNow();
        kinto.InterceptRequest = (_, _) => Task.FromResult(true);
        await clock.AdvanceAsync(TimeSpan.FromHours(3));
        Assert.Null((await CheckAsync())["may_be_outdated"]);
        await clock.AdvanceAsync(TimeSpan.FromHours(1));

        var answer = await CheckAsync();
        Assert.Equal(("invalid", true), ((string?)answer["status"], (bool?)answer["may_be_outdated"]));
        Assert.InRange((DateTimeOffset)answer["data_until"]!, failedAt.AddHours(-2), failedAt);

        async Task<JsonNode> CheckAsync() =>
            (await employer.GetFromJsonAsync<JsonNode>("/api/v1/apt_validity_check/600009/1990-12-31", Cancellation))!;
    }
}
