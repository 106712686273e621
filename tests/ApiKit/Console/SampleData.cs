namespace Actors.ApiKit;

/// <summary>Creates one sample record of each kind, so that every console page has data to render.</summary>
internal sealed class SampleData
{
    public const string SampleName = "sample";

    private readonly Dictionary<string, string> _routeValues = new(StringComparer.Ordinal);

    public static async Task<SampleData> CreateAsync(ConsoleHost host)
    {
        var samples = new SampleData();
        var values = samples._routeValues;

        foreach (var module in host.Modules)
        {
            await module.AddSamplesAsync(host, values);
        }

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
