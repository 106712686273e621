using Actors.Bench.Tallying;

namespace Actors.Bench.Width.Workloads;

/// <summary>An event from its tickets to its exports, at which half of the attendees arrive.</summary>
internal sealed class CheckIn : IWorkload
{
    private const int SingleChanges = 200;
    private const int SingleScans = 500;
    private const int ScansPerUpload = 100;

    private static readonly (string Name, string Path)[] s_reads =
    [
        ("list attendees", "certificates"),
        ("sort attendees by first entry", "certificates?sort=firstEntry&descending=true"),
        ("list those who arrived", "certificates?status=came"),
        ("search attendees", "certificates?search=lovelace"),
        ("attendance", "attendance"),
        ("attendance of a day", "attendance?day={today}"),
        ("attendance list", "zones/main/roll"),
        ("statistics", "statistics"),
        ("visits", "visits?from={today}&to={today}"),
        ("readiness", "readiness"),
        ("scan log", "events?limit=100"),
        ("conflicts", "conflicts"),
        ("a ticket", "certificates/{ticket}"),
        ("a ticket as PDF", "certificates/{ticket}/ticket.pdf"),
        ("a QR code as PNG", "certificates/{ticket}/qrcode.png"),
    ];

    public string Name => "check-in";

    public string[] Settings => [SiloProcess.FastReadersSetting];

    public async Task RunAsync(Installation site)
    {
        var people = People.Generate(5_000 * site.Scale, seed: 12);
        var fair = await BenchEvent.CreateAsync(site, "fair");
        await site.MeasureAsync(new("create tickets in a batch", Floor.RowWritten), people.Length, async () =>
        {
            await fair.CreateTicketsAsync(people);
            await fair.ExpectAttendeesAsync(people.Length);
        });
        await MeasureScansAsync(site, fair, people[..(people.Length / 2)]);
        await MeasureReadsAsync(site, fair, people[0]);
        foreach (var file in (string[])["attendance.csv", "attendance.xlsx", "stays.csv", "register.xlsx"])
        {
            await site.MeasureAsync(new($"export {file}", Floor.RowRead), people.Length, () =>
                site.GetBytesAsync($"{fair.Route}/{file}")
            );
        }

        await site.MeasureAsync(new("a new scanner's download", Floor.RowRead, Interface.Page), people.Length, () =>
            OpeningCrowd.OpenAsync(site.Staff, fair.Reader, CancellationToken.None)
        );
        await MeasureChangesAsync(site, fair);
        await ConsolePages.MeasureAsync(site, "/console", "/console/campaigns", "/console/desk/fair");
        await ConsolePages.MeasureWithTabsAsync(site, "/console/campaigns/fair");
        await ConsolePages.MeasureAsync(site, $"/console/campaigns/fair/people/{people[0].Id}");
        await Commands.MeasureBackupAsync(site, people.Length);
    }

    private static async Task MeasureScansAsync(Installation site, BenchEvent fair, Person[] arrivals)
    {
        var uploaded = arrivals[(2 * SingleScans)..];
        await site.MeasureAsync(new("upload offline scans", Floor.RowWritten), uploaded.Length, async () =>
        {
            foreach (var batch in uploaded.Chunk(ScansPerUpload))
            {
                await fair.ScanAsync(batch);
            }
        });
        await site.MeasureEachAsync(new("scan", Floor.Commit), arrivals[..SingleScans], person =>
            fair.ScanAsync(person)
        );

        var address = new Uri(site.Api.BaseAddress, $"/hubs/readers?reader={fair.Reader}");
        await using var hub = await HubClient.ConnectAsync(address, CancellationToken.None);
        await site.MeasureEachAsync(
            new("scan", Floor.Commit, Interface.Hub),
            arrivals[SingleScans..(2 * SingleScans)],
            person =>
            {
                var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
                return hub.InvokeAsync("Scan", CancellationToken.None, BenchEvent.CreateScan(person, now));
            }
        );
        await fair.ExpectAttendeesAsync(arrivals.Length, "status=came");
    }

    private static async Task MeasureReadsAsync(Installation site, BenchEvent fair, Person person)
    {
        foreach (var (name, template) in s_reads)
        {
            var path = template
                .Replace("{today}", $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}", StringComparison.Ordinal)
                .Replace("{ticket}", $"{person.Id}", StringComparison.Ordinal);
            await site.MeasureGetAsync(name, $"{fair.Route}/{path}");
        }

        var ticket = await site.GetAsync($"{fair.Route}/certificates/{person.Id}");
        await site.MeasureGetAsync("a ticket", ticket.GetProperty("ticketUrl").GetString()!, Interface.Page);
        await site.MeasureReadAsync(new("search at the desk", Floor.Request), () =>
            site.PostAsync($"{fair.Route}/desk/search", new { search = person.Surname })
        );
        var year = TimeProvider.System.GetUtcNow().Year;
        await site.MeasureGetAsync("this year's report", $"/api/reports?from={year}-01-01&to={year}-12-31");
    }

    private static async Task MeasureChangesAsync(Installation site, BenchEvent fair)
    {
        var people = People.Generate(SingleChanges, seed: 13);
        await MeasureAsync("create a ticket", HttpMethod.Put, "", person => new { data = new { name = person.Name } });
        await MeasureAsync("add a note", HttpMethod.Patch, "", person => new { note = person.Reference });
        await MeasureAsync("check in at the desk", HttpMethod.Post, "/check-in", _ => new { eventId = Guid.NewGuid() });
        await MeasureAsync("revoke a ticket", HttpMethod.Post, "/revoke", _ => null);

        Task MeasureAsync(string name, HttpMethod method, string action, Func<Person, object?> createBody) =>
            site.MeasureEachAsync(new(name, Floor.Commit), people, person =>
                site.SendAsync(method, $"{fair.Route}/certificates/{person.Id}{action}", createBody(person))
            );
    }
}
