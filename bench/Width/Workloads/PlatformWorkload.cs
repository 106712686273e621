namespace Actors.Bench.Width.Workloads;

/// <summary>What the modules share: API keys, webhooks, reports, the audit log, the status and the commands.</summary>
internal sealed class PlatformWorkload : IWorkload
{
    public string Name => "platform";

    public string[] Settings => ["--Webhooks:InternalHosts=127.0.0.1"];

    public async Task RunAsync(Installation site)
    {
        // Dossiers are the records whose facts can be entered for past days, so they fill the reports.
        var people = People.Generate(260 * site.Scale, seed: 61);
        await Dossiers.ImportAsync(site, Dossiers.Generate(people[(60 * site.Scale)..], firstNumber: 1_000_000));
        await ManageKeysAsync(site, people[..(20 * site.Scale)]);
        await using var receiver = await WebhookReceiver.StartAsync();
        await PostWebhooksAsync(site, receiver, people[..(60 * site.Scale)]);
        await ReadAsync(site);
        await ConsolePages.MeasureAsync(
            site,
            "/console",
            "/console/reports",
            "/console/audit",
            "/console/status",
            "/console/tokens",
            "/console/webhooks",
            "/console/team",
            "/console/backups",
            "/console/settings"
        );
        await Commands.MeasureAsync(site, "actors token create", "token", "create", "--name", "CI", "--scope", "admin");
        await Commands.MeasureAsync(site, "actors token list", "token", "list");
        await Commands.MeasureBackupAsync(site, people.Length);
    }

    private static async Task ManageKeysAsync(Installation site, Person[] owners)
    {
        string[] scopes = ["permits.read"];
        var keys = new List<JsonElement>();
        await site.MeasureEachAsync(new("create an API key", Floor.Commit), owners, async owner =>
            keys.Add(await site.PostAsync("/api/tokens", new { name = owner.Name, scopes }))
        );
        await site.MeasureEachAsync(new("use an API key for the first time", Floor.Request), keys, key =>
            site.SendAsVisitorAsync(HttpMethod.Get, "/api/permits/details", token: key.GetProperty("token").GetString())
        );
        await site.MeasureGetAsync("list API keys", "/api/tokens");
        await site.MeasureEachAsync(new("revoke an API key", Floor.Commit), keys[..(keys.Count / 2)], key =>
            site.SendAsync(HttpMethod.Delete, $"/api/tokens/{key.GetProperty("id")}")
        );
    }

    private static async Task PostWebhooksAsync(Installation site, WebhookReceiver receiver, Person[] people)
    {
        var third = people.Length / 3;
        await site.MeasureEachAsync(new("enter a permit", Floor.Commit), people[..third], EnterPermitAsync);

        var id = await AddWebhookAsync("alert.opened");
        var overdue = Dossiers.Generate(people, firstNumber: 2_000_000).Where((_, index) => index % 4 == 3).ToList();
        await site.MeasureAsync(new("open an alert, and post its event", Floor.Commit), overdue.Count, async () =>
        {
            foreach (var dossier in overdue)
            {
                await site.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
            }

            await ReceiveAsync(overdue.Count);
        });
        await site.MeasureGetAsync("list a webhook's deliveries", $"/api/webhooks/{id}/deliveries");
        await site.MeasureAsync(new("enter a permit, and post its event", Floor.Commit), third, async () =>
        {
            await AddWebhookAsync("permit.issued");
            foreach (var holder in people[^third..])
            {
                await EnterPermitAsync(holder);
            }

            await ReceiveAsync(third);
        });

        async Task<JsonElement> AddWebhookAsync(string type)
        {
            var webhook = new
            {
                name = type,
                events = new[] { type },
                url = receiver.Url,
                email = "it@example.org",
            };
            return (await site.PostAsync("/api/webhooks", webhook)).GetProperty("id");
        }

        Task EnterPermitAsync(Person holder)
        {
            var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
            var permit = new
            {
                reference = holder.Reference,
                firstName = holder.GivenName,
                lastName = holder.Surname,
                birthDate = holder.Birth,
                purpose = "Parking",
                starts = today,
                ends = today.AddYears(1),
            };
            return site.PostAsync("/api/permits", permit);
        }

        async Task ReceiveAsync(int changes)
        {
            while (changes > 0)
            {
                changes -= (await receiver.WaitForNextWebhookAsync()).Data["items"]?.AsArray().Count ?? 1;
            }
        }
    }

    private static async Task ReadAsync(Installation site)
    {
        var year = TimeProvider.System.GetUtcNow().Year;
        await site.MeasureGetAsync("report 12 months", "/api/reports");
        await site.MeasureGetAsync("report 12 months as a workbook", "/api/reports.xlsx");
        await site.MeasureGetAsync("report ten years", $"/api/reports?from={year - 9}-01-01&to={year}-12-31");
        await site.MeasureGetAsync("read the audit log", "/api/audit");
        await site.MeasureGetAsync("read the status", "/api/status");
        await site.MeasureGetAsync("read the settings", "/api/settings");
        await site.MeasureGetAsync("check the readiness", "/readyz");
        await site.MeasureAsync(new("read the OpenAPI document for the first time", Floor.Request), items: 1, () =>
            site.GetAsync("/openapi/v1.json")
        );
        await site.MeasureGetAsync("read the OpenAPI document", "/openapi/v1.json");
        await site.MeasureGetAsync("open the API's documentation", "/docs/index.html", Interface.Page);
    }
}
