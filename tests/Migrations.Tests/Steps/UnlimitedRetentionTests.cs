namespace Actors.Migrations.Tests;

public sealed class UnlimitedRetentionTests : IDisposable
{
    private readonly OldDatabase _database = new("1.0/160-retention");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Run_PeriodsNotConfirmed_KeepsTheDataUnlessAPeriodWasChosen()
    {
        Data.Execute(
            """
            INSERT INTO retention_confirmation VALUES (1, NULL);
            INSERT INTO retention_period VALUES ('print-history', 90);
            INSERT INTO meeting_recording_deletion VALUES (x'01', 'expired', 0, 0, 0, 0), (x'02', 'erased', 0, 0, 1, 0)
            """
        );

        _database.RunStep();

        Assert.Equal(36_500, FindPeriod("events"));
        Assert.Equal(90, FindPeriod("print-history"));
        Assert.Null(FindPeriod("scan-log"));
        Assert.Equal("erased", Data.Scalar<string>("SELECT group_concat(server) FROM meeting_recording_deletion"));
    }

    [Theory]
    [InlineData("INSERT INTO retention_confirmation VALUES (1, 1)")]
    [InlineData("DELETE FROM retention_confirmation")]
    public void Run_PeriodsConfirmedOrAlwaysInForce_KeepsTheDefaults(string setUp)
    {
        Data.Execute(setUp);

        _database.RunStep();

        Assert.Equal(0, Data.Scalar<int>("SELECT count(*) FROM retention_period"));
    }

    private int? FindPeriod(string rule) =>
        Data.Scalar<int?>("SELECT days FROM retention_period WHERE rule = @rule", new { rule });
}
