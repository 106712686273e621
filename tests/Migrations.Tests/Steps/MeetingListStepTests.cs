namespace Actors.Migrations.Tests.Steps;

public sealed class MeetingListStepTests : IDisposable
{
    private readonly OldDatabase _database = new("3.0/711-meetings-list");

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData("""{"duration":45}""", "45")]
    [InlineData("""{"duration":"7.5"}""", "8")]
    [InlineData("""{"duration":"1h"}""", "")]
    [InlineData("{}", "")]
    public void Run_ListsTheIdempotentIdAndAUsableDuration(string metadata, string minutes)
    {
        var data = _database.Data;
        data.Execute("INSERT INTO meeting (id, slug, name, search_key, created) VALUES ('a', 'visio', '', '', 10)");
        var content = new JsonObject { ["IdempotentId"] = "Form-1", ["Metadata"] = metadata };
        var state = new JsonObject { ["Meeting"] = new JsonObject { ["Content"] = content } };
        data.States.Insert("meeting", [("meeting:a", state), ("meeting:erased", new JsonObject())], isSecret: true);

        _database.RunStep();

        var row = Assert.Single(data.Query("SELECT idempotent_id, duration FROM meeting"));
        Assert.Equal($"Form-1 {minutes}", $"{row["idempotent_id"]} {row["duration"]}");
    }
}
