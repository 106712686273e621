namespace Actors.Bench.Width.Workloads;

/// <summary>Searches for, exports and erases people among the records of three modules.</summary>
internal sealed class DataRequests : IWorkload
{
    private const int Events = 4;
    private const int Erasures = 3;

    public string Name => "data-requests";

    public async Task RunAsync(Installation site)
    {
        var people = People.Generate(20_000 * site.Scale, seed: 20);
        var holders = people[..(people.Length / 40)];
        await PermitRegister.ImportAsync(site, holders, "new");
        await site.PostCsvAsync(
            "/api/print/members/import?suggestions=true",
            "Surname,Number",
            people[..(people.Length / 10)].Select(person => $"{person.Surname},{person.Reference}")
        );
        foreach (var (index, attendees) in people.Chunk(people.Length / Events).Index())
        {
            var fair = await BenchEvent.CreateAsync(site, $"fair-{index}");
            await fair.CreateTicketsAsync(attendees);
            await fair.ExpectAttendeesAsync(attendees.Length);
        }

        await Meter.WaitUntilIdleAsync(site.Api.ProcessId);
        await site.MeasureReadAsync(new("search, without a match", Floor.Request), () =>
            FindAsync(site, "Ada Lovelace")
        );
        await site.MeasureReadAsync(new("search by name", Floor.Request), () => FindAsync(site, people[0].Name));
        await site.MeasureReadAsync(new("search by email address", Floor.Request), () =>
            FindAsync(site, people[0].Email)
        );

        var selections = await Task.WhenAll(holders[..Erasures].Select(person => FindAsync(site, person.Name)));
        await site.MeasureEachAsync(new("export a person's data", Floor.Request), selections, records =>
            site.PostAsync("/api/privacy/export", new { records })
        );
        await site.MeasureEachAsync(new("erase a person", Floor.Commit), selections, records =>
            EraseAsync(site, records)
        );
        await ConsolePages.MeasureAsync(site, "/console/personal-data", "/console/retention");
        await Commands.MeasureAsync(site, "actors erasures", "erasures", "-");
    }

    private static async Task<object[]> FindAsync(Installation site, string term)
    {
        var found = await site.PostAsync("/api/privacy/search", new { term });
        return
        [
            .. from kind in found.GetProperty("groups").EnumerateArray()
            from record in kind.GetProperty("records").EnumerateArray()
            select new { kind = kind.GetProperty("kind"), id = record.GetProperty("id") },
        ];
    }

    private static async Task EraseAsync(Installation site, object[] records)
    {
        var report = await site.PostAsync("/api/privacy/erasures", new { records });
        while (report.GetProperty("pending").GetBoolean())
        {
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
            report = await site.PostAsync("/api/privacy/erasures/status", new { records });
        }

        if (
            !report
                .GetProperty("records")
                .EnumerateArray()
                .All(record => record.GetProperty("state").ValueEquals("completed"))
        )
        {
            throw new InvalidDataException($"The erasure is incomplete: {report}");
        }
    }
}
