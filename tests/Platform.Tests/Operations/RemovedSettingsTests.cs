namespace Actors.Platform.Tests.Operations;

public sealed class RemovedSettingsTests
{
    [Fact]
    public async Task Start_WithARemovedSetting_WarnsAndIgnoresIt()
    {
        await using var api = await ApiServer.StartAsync("--print:maxwaiting=3");

        Assert.Contains("print:maxwaiting has no effect", api.Log, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(new PrintingOptions().MaxWaiting, api.Services.GetRequiredService<PrintingOptions>().MaxWaiting);
    }
}
