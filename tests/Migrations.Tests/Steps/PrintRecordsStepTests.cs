namespace Actors.Migrations.Tests;

public sealed class PrintRecordsStepTests : IDisposable
{
    private const string Time = "2027-01-01T00:00:00+00:00";

    private static readonly Guid s_file = Guid.NewGuid();
    private static readonly Guid s_job = Guid.NewGuid();
    private static readonly Guid s_print = Guid.NewGuid();

    private readonly OldDatabase _database = new("3.0/511-printing-records-of-jobs");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData("Stopped", "state 3, phase 0, 0 of 8, held 8")]
    [InlineData("Unknown", "state 6, phase 0, 0 of 8, held 0")]
    public void Run_UnfinishedJob_HasAnOpenRecordInPlaceOfItsReservation(string state, string expected)
    {
        AddState("print-quota", "print-quota:7", """{"Held":[]}""");
        AddState(
            "terminal",
            "terminal:hall",
            $$$"""
            {"Releases":[],"Items":[{"QueuedAt":"{{{Time}}}","TakenAt":"{{{Time}}}","Fetched":[],
              "Progress":{"State":"{{{state}}}","Sheet":3,"Reason":"paper-jam"},
              "Item":{"Id":"{{{s_job}}}","Files":[{"File":"{{{s_file}}}","Print":"{{{s_print}}}","Owner":7,"Sheets":8,
                "StoredName":"a.pdf","Options":{"Pages":"1-8","TwoSided":false}}]}}]}
            """
        );

        _database.RunStep();

        Assert.Equal(expected, DescribeRecord());
        Assert.Equal("""{"pages":"1-8","two_sided":false}""", Data.Scalar<string>("SELECT options FROM print_fact"));
        Assert.Null(Data.States.Find("print-quota", "print-quota:7"));
        Assert.False(Data.States.Find("terminal", "terminal:hall")!.ContainsKey("Releases"));
    }

    [Theory]
    [InlineData("Failed", 3, "state 5, phase 3, 3 of 8, held 0")]
    [InlineData("Cancelled", 0, "state 7, phase 3, 0 of 8, held 0")]
    public void Run_EndedJobThatOnlyItsFileNames_KeepsItsOutcomeAndCharge(string state, int charged, string expected)
    {
        AddState(
            "print-file",
            "print-file:ABC234",
            $$$"""{"File":{"Id":"{{{s_file}}}","Job":{"Job":"{{{s_job}}}","Terminal":"hall"},"Owner":{"Id":7},"Pages":8}}"""
        );
        AddState(
            "terminal",
            "terminal:hall",
            $$$"""{"Ended":[{"Id":"{{{s_job}}}","Files":1,"Sheets":8,"Progress":{"State":"{{{state}}}"},"QueuedAt":"{{{Time}}}"}]}"""
        );
        if (charged > 0)
        {
            var at = DateTimeOffset.Parse(Time, CultureInfo.InvariantCulture);
            Data.Insert(
                "print_fact",
                "id, file, member, terminal, at, sheets",
                [
                    [s_print, s_file, 7, "hall", at, charged],
                ]
            );
        }

        _database.RunStep();

        Assert.Equal(expected, DescribeRecord());
        Assert.Null(Data.States.Find("print-file", "print-file:ABC234")!["File"]!["Job"]);
    }

    private void AddState(string name, string key, string json) =>
        Data.States.Insert(name, [(key, JsonNode.Parse(json)!.AsObject())]);

    private string DescribeRecord()
    {
        var row = Assert.Single(Data.Query("SELECT * FROM print_fact"));
        Assert.Equal((s_file, s_job, 7), (row.Get<Guid>("file"), row.Get<Guid>("job"), row.Get<int>("member")));
        return $"state {row["state"]}, phase {row["phase"]}, {row["sheets"]} of {row["ordered"]}, held {row["held"]}";
    }
}
