namespace Actors.ApiKit;

/// <summary>Prepares the console tests for this module's pages.</summary>
internal sealed class NotificationsConsoleSetup : ConsoleSetup
{
    public override async Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values)
    {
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
    }
}
