namespace Actors.Migrations.Tests.Steps;

public sealed class GrainStateRowidTests
{
    [Fact]
    public void Run_StoredState_KeepsItsPayloadAndVersion()
    {
        using var database = new OldDatabase("3.0/960-platform-grain-state-rowid");
        database.Data.Execute("INSERT INTO grain_state VALUES ('actors', 'meeting', 0, 0, 'meeting:a', '{}', 7)");

        database.RunStep();

        var row = Assert.Single(database.Data.Query("SELECT payload, version FROM grain_state WHERE rowid = 1"));
        Assert.Equal(("{}", 7), (row.Get<string>("payload"), row.Get<int>("version")));
    }
}
