namespace Actors.Bench.Width.Workloads;

/// <summary>
/// An office gets dossiers from a source and by upload, follows their alerts, and has permits checked.
/// </summary>
internal sealed class DossiersWorkload : IWorkload
{
    private const int FirstNumber = 1_000_000;

    public string Name => "dossiers";

    public async Task RunAsync(Installation site)
    {
        await using var source = await KintoDouble.StartAsync();
        await site.RestartAsync(
            $"--Permits:DS_API={source.Address}",
            "--Permits:DS_API_LOGIN=wif",
            "--Permits:DS_API_PASSWORD=sécret"
        );
        var applicants = People.Generate(400 * site.Scale, seed: 51);
        await ReceiveAsync(site, source, Dossiers.Generate(applicants, FirstNumber));
        await CheckAsync(site, applicants);
        await ReadAsync(site, applicants);
        await ConsolePages.MeasureWithTabsAsync(site, "/console/permits", $"/console/permits/123-{FirstNumber}");
    }

    private static async Task ReceiveAsync(Installation site, KintoDouble source, List<SampleDossier> dossiers)
    {
        var fetched = dossiers[..(dossiers.Count / 2)];
        fetched.ForEach(dossier => source.Put(dossier, TimeProvider.System.GetUtcNow()));
        await site.MeasureAsync(new("fetch dossiers from a source", Floor.RowWritten), fetched.Count, async () =>
        {
            await RunScheduleAsync(site, "validity-checks");
            await site.WaitForTotalAsync("/api/dossiers", fetched.Count);
        });

        var uploaded = dossiers[fetched.Count..];
        await site.MeasureAsync(new("import dossiers", Floor.RowWritten), uploaded.Count, async () =>
        {
            await Dossiers.ImportAsync(site, uploaded);
            await site.WaitForTotalAsync("/api/dossiers", dossiers.Count);
        });
        await site.MeasureAsync(new("import the same dossiers", Floor.RowRead), uploaded.Count, () =>
            Dossiers.ImportAsync(site, uploaded)
        );
        await site.MeasureAsync(new("evaluate all alerts", Floor.RowRead), dossiers.Count, () =>
            RunScheduleAsync(site, "alerts")
        );
        await site.MeasureAsync(new("compute all monthly reports", Floor.RowRead), dossiers.Count, () =>
            RunScheduleAsync(site, "all-reports")
        );
    }

    private static async Task CheckAsync(Installation site, Person[] applicants)
    {
        var holders = applicants.Index().Where(holder => holder.Index % 4 == 0).Take(50 * site.Scale).ToList();
        await site.MeasureEachAsync(new("check a permit in public", Floor.Commit), holders, async holder =>
        {
            var path = $"/api/v1/apt_validity_check/{FirstNumber + holder.Index}/{holder.Item.Birth:yyyy-MM-dd}";
            var status = (await site.SendAsVisitorAsync(HttpMethod.Get, path)).GetProperty("status");
            if (!status.ValueEquals("valid"))
            {
                throw new InvalidDataException($"A permit is {status}.");
            }
        });

        await using var browser = await ConsoleBrowser.OpenAsync(site.Api.BaseAddress, "/console/permits/lookup");
        var field = browser.MainContent.Locator("input[type=search]");
        var numbers = new Queue<int>(holders.Select(holder => FirstNumber + holder.Index));
        await site.MeasureReadAsync(new("look up a permit as a warden", Floor.Commit, Interface.Console), async () =>
        {
            var number = $"{numbers.Dequeue()}";
            await field.FillAsync(number);
            await field.PressAsync("Enter");
            await browser.MainContent.Locator(".card").Filter(new() { HasText = number }).WaitForAsync();
        });
    }

    private static async Task ReadAsync(Installation site, Person[] applicants)
    {
        var month = TimeProvider.System.GetUtcNow().AddMonths(-2);
        var alerts = applicants.Length / 4;
        await site.MeasureListAsync("list dossiers", "/api/dossiers", applicants.Length);
        await site.MeasureGetAsync("search dossiers", $"/api/dossiers?search={applicants[0].Surname}");
        await site.MeasureListAsync("list dossiers to correct", "/api/dossiers/problems", 0);
        await site.MeasureListAsync("list open alerts", "/api/alerts?open=true", alerts);
        await site.MeasureGetAsync("list checks", "/api/permits/checks");
        await site.MeasureGetAsync("read the overview", "/api/permits/overview");
        await site.MeasureGetAsync("list monthly reports", "/api/permits/reports");
        await site.MeasureWorkbookAsync("export alerts", "/api/alerts.xlsx", alerts);
        await site.MeasureWorkbookAsync(
            "export a monthly report, per dossier of a month",
            $"/api/permits/total-reports/{month:yyyy-MM}/report.xlsx",
            applicants.Length / 12
        );
    }

    private static async Task RunScheduleAsync(Installation site, string schedule)
    {
        var started = await site.PostAsync($"/api/schedules/{schedule}/run");
        var run = await site.WaitForAsync($"/api/schedules/{schedule}/runs/{started.GetProperty("id")}", run =>
            HasValue(run, "ended")
        );
        if (HasValue(run, "error"))
        {
            throw new InvalidDataException(run.GetProperty("error").GetString());
        }
    }

    private static bool HasValue(JsonElement answer, string member) =>
        answer.TryGetProperty(member, out var value) && value.ValueKind != JsonValueKind.Null;
}
