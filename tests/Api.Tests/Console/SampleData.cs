namespace Actors.Api.Tests.StaffConsole;

/// <summary>Creates one sample record of each kind, so that every console page has data to render.</summary>
internal sealed class SampleData
{
    private const string Name = "sample";

    private readonly Dictionary<string, string> _routeValues = new(StringComparer.Ordinal);

    public static async Task<SampleData> CreateAsync(ConsoleHost host)
    {
        var samples = new SampleData();
        var values = samples._routeValues;

        var campaign = await SampleEvent.CreateAsync(host, Name);
        await campaign.ScanAsync();
        values["{slug}"] = Name;
        values["{uuid}"] = campaign.Certificate;

        await host.PostAsync("/api/print/members", new { surname = Name, unionNumber = "1000001" });
        values["{terminalId}"] = (await host.PostAsync("/api/print/terminals", new { name = Name }))["id"]!.ToString();

        await host.PostAsync("/bbb/visio/meeting", new { name = Name, idempotent_id = Name });
        var meeting = Assert.Single(await host.ListAsync($"/api/meetings?search={Name}"));
        values["{reference:int}"] = meeting["number"]!.ToString();

        await host.PutAsync($"/api/groups/{Name}/members", new { users = new[] { Name } });
        await host.PostAsync(
            "/api/notifications",
            new
            {
                user = Name,
                origin = Name,
                summary = Name,
            }
        );
        var message = Assert.Single(await host.ListAsync($"/api/push/messages?search={Name}"));
        values["{reference}"] = message["reference"]!.ToString();

        var dossier = new SampleDossier().WithDates(new DateOnly(2026, 1, 1), ends: null);
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);

        var webhook = new
        {
            name = Name,
            url = "http://127.0.0.1:1/",
            events = new[] { "alert.opened" },
            email = "it@example.org",
        };
        values["{id}"] = (await host.PostAsync("/api/webhooks", webhook))["id"]!.ToString();
        await host.PostAsync($"/api/webhooks/{values["{id}"]}/disable", new { });
        return samples;
    }

    /// <summary>
    /// Fills in a route template with the IDs of the sample records. It also appends an <c>id</c> query parameter,
    /// which the notification pages for a user and for a group require.
    /// </summary>
    public string FillRoute(string template)
    {
        var segments = template.Split('/').Select(segment => segment.StartsWith('{') ? _routeValues[segment] : segment);
        return $"{string.Join('/', segments)}?id={Name}";
    }
}
