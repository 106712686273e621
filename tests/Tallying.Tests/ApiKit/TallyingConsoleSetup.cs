namespace Actors.ApiKit;

/// <summary>Prepares the console tests for this module's pages.</summary>
internal sealed class TallyingConsoleSetup : ConsoleSetup
{
    public override Task StartAsync(ApiFactory api)
    {
        api.ConfigureServices += CertificateSaveOutage.AddTo;
        api.ConfigureServices += new BrokenTickets().AddTo;
        return Task.CompletedTask;
    }

    public override async Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values)
    {
        var campaign = await SampleCampaign.CreateAsync(host, SampleName);
        await campaign.ScanAsync();
        values["{slug}"] = SampleName;
        values["{uuid}"] = campaign.CertificateId;
    }
}
