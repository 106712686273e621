namespace Actors.ApiKit;

/// <summary>Prepares the console tests for this module's pages.</summary>
internal sealed class PrintingConsoleSetup : ConsoleSetup
{
    public override async Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values)
    {
        await host.PostAsync("/api/print/members", new { surname = SampleName, unionNumber = "1000001" });
        values["{terminalId}"] = (await host.PostAsync("/api/print/terminals", new { name = SampleName }))[
            "id"
        ]!.ToString();
    }
}
