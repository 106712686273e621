namespace Actors.Migrations.Tests;

public sealed class PrintIndexesTests : IDisposable
{
    private const string FileId = "11111111-1111-4111-8111-111111111111";

    private readonly OldDatabase _database = new("1.0/130-printing");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Run_FetchedFile_IsListedForItsOwnerAndRemembersItsOptions()
    {
        AddFile();

        _database.RunStep();

        var file = Data.States.Find("print-file", "print-file:ABC234")!["File"]!;
        Assert.Equal("1-10,100", (string?)file["Options"]!["Pages"]);
        Assert.True(JsonNode.DeepEquals(file["Options"], file["TakenOptions"]));
        Assert.Equal(7, Data.Scalar<int>("SELECT member FROM print_file_expiry WHERE pin = 'ABC234'"));
    }

    [Fact]
    public void Run_QueuedFiles_ExpireWithTheirFilesExceptBadges()
    {
        AddFile();
        var terminal = JsonNode.Parse(
            $$$"""
            {"Items":[{"Item":{"Files":[
              {"File":"{{{FileId}}}","StoredName":"a.pdf","Options":{"Pages":""}},
              {"File":"{{{Guid.NewGuid()}}}","StoredName":"deleted.pdf","Options":{"Pages":""}},
              {"File":"{{{Guid.NewGuid()}}}","StoredName":"badge-1.pdf","Options":{"Pages":""}}]}}]}
            """
        )!;
        Data.States.Insert("terminal", [("terminal:hall", terminal.AsObject())]);

        _database.RunStep();

        var files = Data.States.Find("terminal", "terminal:hall")!["Items"]![0]!["Item"]!["Files"]!.AsArray();
        Assert.Equal([2030, 1970, null], files.Select(file => ((DateTimeOffset?)file!["ExpiresAt"])?.Year));
        Assert.Equal("hall", Data.Scalar<string>("SELECT id FROM print_terminal"));
    }

    private void AddFile()
    {
        var state = JsonNode.Parse(
            $$$"""
            {"File":{"Id":"{{{FileId}}}","Owner":{"Id":7},"Options":{"Pages":"01-010,100"},
              "ExpiresAt":"2030-01-01T00:00:00+00:00","TakenAt":"2027-01-01T00:00:00+00:00"}}
            """
        )!;
        Data.States.Insert("print-file", [("print-file:ABC234", state.AsObject())]);
    }
}
