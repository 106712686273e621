namespace Actors.Bench.Width.Workloads;

/// <summary>Imports, corrects, undoes and revokes the tickets of an event.</summary>
internal sealed class AttendeeImports : IWorkload
{
    public string Name => "attendee-imports";

    public async Task RunAsync(Installation site)
    {
        var everyone = People.Generate((5_000 * site.Scale) + 1, seed: 11);
        var people = everyone[1..];
        var fair = await BenchEvent.CreateAsync(site, "fair");
        await MeasureRowsAsync("preview a file", () => fair.ImportAsync(people, "new", preview: true));
        await MeasureRowsAsync("import attendees", async () =>
        {
            await fair.ImportAsync(people, "new");
            await fair.ExpectAttendeesAsync(people.Length);
        });
        await site.MeasureReadAsync(new("preview one row", Floor.Request), () =>
            fair.ImportAsync(everyone[..1], "new", preview: true)
        );
        await MeasureRowsAsync("import the same file again", () => fair.ImportAsync(people, "unchanged"));
        await MeasureRowsAsync("import a corrected file", () => fair.ImportAsync(people, "updated", type: "Weekend"));
        await MeasureRowsAsync("undo that", async () =>
        {
            var latest = await site.GetAsync($"{fair.Route}/imports/latest");
            var undone = await site.PostAsync($"{fair.Route}/imports/{latest.GetProperty("id")}/undo");
            Installation.Expect(undone, "restored", people.Length);
        });
        await MeasureRowsAsync("revoke tickets", async () =>
        {
            var filter = new { search = "example.org" };
            Installation.Expect(
                await site.PostAsync($"{fair.Route}/certificates/revoke", new { filter }),
                "count",
                people.Length
            );
            await fair.ExpectAttendeesAsync(people.Length, "status=revoked");
        });

        Task MeasureRowsAsync(string name, Func<Task> work) =>
            site.MeasureAsync(new(name, Floor.RowWritten), people.Length, work);
    }
}
