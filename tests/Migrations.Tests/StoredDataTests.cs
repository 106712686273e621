namespace Actors.Migrations.Tests;

public sealed class StoredDataTests : IDisposable
{
    private readonly OldDatabase _database = new("1.0/");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Update_FromAStreamOfTheSameTable_ChangesEachRowOnce()
    {
        Data.Execute("CREATE TABLE probe_row (id $uuid$ PRIMARY KEY, amount bigint UNIQUE)");
        Data.Insert("probe_row", "id, amount", Enumerable.Range(1, 5).Select(n => new object[] { Guid.NewGuid(), n }));

        Data.Update(
            "probe_row",
            "id",
            "amount",
            Data.Stream("SELECT id, amount FROM probe_row ORDER BY amount")
                .Select(row => new object[] { row.Get<Guid>("id"), row.Get<int>("amount") * 10 })
        );

        Assert.Equal(150, Data.Scalar<long>("SELECT sum(amount) FROM probe_row"));
    }

    [Fact]
    public void UpdateStates_OfWhichOneIsEncrypted_KeepsEachAsItWas()
    {
        Data.States.Insert("meeting", [("meeting:a", new() { ["Name"] = "é" })], isSecret: true);
        Data.States.Insert("meeting", [("meeting:b", new() { ["Name"] = "è" })]);

        Data.States.Update("meeting", state => state.Json.TryAdd("Slug", "x"));

        Assert.Equal(
            ["""secret:{"Name":"é","Slug":"x"}""", """{"Name":"è","Slug":"x"}"""],
            Data.Query("SELECT payload FROM grain_state ORDER BY key").Select(row => row.Get<string>("payload"))
        );
    }

    [Theory]
    [InlineData("campaign:fair", 0, "campaign:fair")]
    [InlineData("cafe", 0xcafe, "")]
    public void InsertState_WithAKey_StoresItAsOrleansDoes(string key, long number, string text)
    {
        Data.States.Insert("campaign", [(key, new() { ["Name"] = "Fair" })]);

        var state = Assert.Single(Data.States.List("campaign"));
        Assert.Equal((0, number, text), (state.Key0, state.Key1, state.Key));
        Assert.Equal("Fair", (string?)Data.States.Find("campaign", key)?["Name"]);
    }
}
