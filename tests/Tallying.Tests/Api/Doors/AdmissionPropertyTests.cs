namespace Actors.Tallying.Tests.Api;

public sealed class AdmissionPropertyTests(SharedApiFactory api)
{
    [Fact]
    public Task Admission_RandomHistoriesInRandomOrderOnSqlite_MatchesTheOracle() =>
        AdmissionProperty.CheckAsync(api, histories: 5);
}
