namespace Actors.ApiKit;

/// <summary>A campaign with one attendee, Ada Lovelace, and one reader, Marie, created through the HTTP API.</summary>
internal sealed class SampleCampaign(ConsoleHost host, string certificate, string reader)
{
    public string CertificateId => certificate;

    public static async Task<SampleCampaign> CreateAsync(ConsoleHost host, string slug)
    {
        var certificate = Guid.NewGuid().ToString();
        var reader = Guid.NewGuid().ToString();
        await host.PutAsync($"/api/campaigns/{slug}", new { name = slug });
        await host.PostAsync(
            $"/qrcode/{slug}/save-certificate/{certificate}",
            new { data = new { name = "Ada Lovelace" } }
        );
        await host.PostAsync(
            $"/api/campaigns/{slug}/readers",
            new
            {
                secret = reader,
                name = "Marie",
                gate = "",
                direction = "entry",
            }
        );
        return new SampleCampaign(host, certificate, reader);
    }

    /// <summary>Scans the attendee's ticket with the sample reader and returns the outcome.</summary>
    public async Task<string?> ScanAsync(bool offline = false)
    {
        var id = Guid.NewGuid().ToString();
        var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000d;
        var scan = new
        {
            @event = id,
            certificate,
            timestamp,
            type = "seen",
            offline,
        };
        var response = await host.PostAsync($"/pointage/?uuid={reader}", new { events = new[] { scan } });
        return (string?)response["data"]!["outcomes"]![id]!["outcome"];
    }
}
