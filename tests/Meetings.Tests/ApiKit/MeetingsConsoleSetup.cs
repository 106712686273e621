namespace Actors.ApiKit;

/// <summary>Prepares the console tests for this module's pages.</summary>
internal sealed class MeetingsConsoleSetup : ConsoleSetup
{
    /// <summary>The fake BigBlueButton server, which is configured under the name <c>visio</c>.</summary>
    public BbbDouble Bbb { get; private set; } = null!;

    public override async Task StartAsync(ApiFactory api)
    {
        Bbb = await BbbDouble.StartAsync();
        api.Settings["Bbb:Servers:visio:Url"] = Bbb.Address.AbsoluteUri;
        api.Settings["Bbb:Servers:visio:Secret"] = Bbb.Secret;
    }

    public override ValueTask StopAsync() => Bbb.DisposeAsync();

    public override async Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values)
    {
        await host.PostAsync("/bbb/visio/meeting", new { name = SampleName, idempotent_id = SampleName });
        var meeting = Assert.Single(await host.ListItemsAsync($"/api/meetings?search={SampleName}"));
        values["{reference:int}"] = meeting["number"]!.ToString();
    }
}
