namespace Actors.Api.Tests.Tallying;

public sealed class AdmissionPropertyTests(SharedApiFactory api)
{
    [Fact]
    public Task Admission_RandomHistoriesInRandomOrderOnSqlite_MatchesTheOracle() =>
        AdmissionProperty.CheckAsync(api, histories: 5);
}
