namespace Actors.Bench.Width.Workloads;

/// <summary>Imports, renews and reads a register of permits.</summary>
internal sealed class PermitRegister : IWorkload
{
    private const int SingleChanges = 200;

    private static readonly (string Name, string Path)[] s_reads =
    [
        ("list permits", "/api/permits"),
        ("list expiring permits", "/api/permits?status=expiring"),
        ("search permits", "/api/permits?search=lovelace"),
        ("overview", "/api/permits/overview"),
        ("list imports", "/api/permits/imports"),
    ];

    public string Name => "permits";

    public string[] Settings => [SiloProcess.FastReadersSetting];

    /// <summary>Imports a term of one year for each person, and checks that every row has the outcome.</summary>
    public static async Task ImportAsync(
        Installation site,
        Person[] people,
        string outcome,
        int yearsAhead = 0,
        bool preview = false
    )
    {
        var year = TimeProvider.System.GetUtcNow().Year + yearsAhead;
        var result = await site.PostCsvAsync(
            $"/api/permits/import?suggestions=true&preview={preview}",
            "Reference,First name,Last name,Date of birth,Purpose,First day,Last day",
            people.Select(person =>
                $"{person.Reference},{person.GivenName},{person.Surname},{person.Birth:O},Parking,{year}-01-01,{year}-12-31"
            )
        );
        Installation.Expect(result.GetProperty("counts"), outcome, people.Length);
    }

    public async Task RunAsync(Installation site)
    {
        var everyone = People.Generate((2_000 * site.Scale) + 1, seed: 16);
        var people = everyone[1..];
        await MeasureRowsAsync("preview a file", () => ImportAsync(site, people, "new", preview: true));
        await MeasureRowsAsync("import permits", () => ImportAsync(site, people, "new"));
        await site.MeasureReadAsync(new("preview one row", Floor.Request), () =>
            ImportAsync(site, everyone[..1], "new", preview: true)
        );
        await MeasureRowsAsync("import the same file again", () => ImportAsync(site, people, "unchanged"));
        await MeasureRowsAsync("renew by import", () => ImportAsync(site, people, "updated", yearsAhead: 1));
        await MeasureRowsAsync("undo that", async () =>
        {
            var latest = (await site.GetAsync("/api/permits/imports")).GetProperty("items")[0].GetProperty("id");
            Installation.Expect(await site.PostAsync($"/api/permits/imports/{latest}/undo"), "count", people.Length);
        });
        foreach (var (name, path) in s_reads)
        {
            await site.MeasureGetAsync(name, path);
        }

        await site.MeasureWorkbookAsync("export permits", "/api/permits.xlsx", people.Length);
        await MeasureChangesAsync(site);
        await ConsolePages.MeasureAsync(site, "/console/permits", "/console/permits/import");
        await MeasureScansAsync(site);

        Task MeasureRowsAsync(string name, Func<Task> work) =>
            site.MeasureAsync(new(name, Floor.RowWritten), people.Length, work);
    }

    private static async Task MeasureChangesAsync(Installation site)
    {
        var year = TimeProvider.System.GetUtcNow().Year;
        var routes = new List<string>();
        await site.MeasureEachAsync(
            new("enter a permit", Floor.Commit),
            People.Generate(SingleChanges, seed: 17),
            async person =>
            {
                var permit = new
                {
                    person.Reference,
                    firstName = person.GivenName,
                    lastName = person.Surname,
                    birthDate = person.Birth,
                    purpose = "Terrace",
                    starts = $"{year}-01-01",
                    ends = $"{year}-12-31",
                };
                routes.Add($"/api/permits/{(await site.PostAsync("/api/permits", permit)).GetProperty("id")}");
            }
        );
        var term = new { starts = $"{year + 1}-01-01", ends = $"{year + 1}-12-31" };
        await site.MeasureEachAsync(new("renew a permit", Floor.Commit), routes, route =>
            site.PostAsync($"{route}/renew", term)
        );
        await site.MeasureGetAsync("a permit's sheet", $"{routes[0]}/handout.pdf");
        await site.MeasureGetAsync("a permit's history", $"{routes[0]}/history");
        await site.MeasureEachAsync(new("withdraw a permit", Floor.Commit), routes, route =>
            site.PostAsync($"{route}/withdraw")
        );
    }

    private static async Task MeasureScansAsync(Installation site)
    {
        var attendees = People.Generate(1_000, seed: 18);
        var fair = await BenchEvent.CreateAsync(site, "fair");
        await fair.CreateTicketsAsync(attendees);
        await fair.ScanDuringAsync("at rest", attendees[..100], () =>
            Task.Delay(TimeSpan.FromSeconds(4), TimeProvider.System)
        );
        await fair.ScanDuringAsync("beside a permit import", attendees[100..], () =>
            ImportAsync(site, People.Generate(1_000 * site.Scale, seed: 19), "new")
        );
    }
}
