namespace Actors.Api.Tests.StaffConsole;

/// <summary>Creates one sample record of each kind, so that every console page has data to render.</summary>
internal sealed class SampleData
{
    private const string SampleName = "sample";

    private readonly Dictionary<string, string> _routeValues = new(StringComparer.Ordinal);

    public static async Task<SampleData> CreateAsync(ConsoleHost host)
    {
        var samples = new SampleData();
        var values = samples._routeValues;

        var campaign = await SampleCampaign.CreateAsync(host, SampleName);
        await campaign.ScanAsync();
        values["{slug}"] = SampleName;
        values["{uuid}"] = campaign.CertificateId;

        await host.PostAsync("/api/print/members", new { surname = SampleName, unionNumber = "1000001" });
        values["{terminalId}"] = (await host.PostAsync("/api/print/terminals", new { name = SampleName }))[
            "id"
        ]!.ToString();

        await host.PostAsync("/bbb/visio/meeting", new { name = SampleName, idempotent_id = SampleName });
        var meeting = Assert.Single(await host.ListItemsAsync($"/api/meetings?search={SampleName}"));
        values["{reference:int}"] = meeting["number"]!.ToString();

        await host.PutAsync($"/api/groups/{SampleName}/members", new { users = new[] { SampleName } });
        await host.PostAsync(
            "/api/notifications",
            new
            {
                user = SampleName,
                origin = SampleName,
                summary = SampleName,
            }
        );
        var message = Assert.Single(await host.ListItemsAsync($"/api/push/messages?search={SampleName}"));
        values["{reference}"] = message["reference"]!.ToString();

        var dossier = new SampleDossier().WithDates(new DateOnly(2026, 1, 1), ends: null);
        await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);

        var webhook = new
        {
            name = SampleName,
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
        return $"{string.Join('/', segments)}?id={SampleName}";
    }
}
