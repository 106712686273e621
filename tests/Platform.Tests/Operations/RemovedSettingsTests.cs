namespace Actors.Platform.Tests.Operations;

public sealed class RemovedSettingsTests
{
    [Fact]
    public async Task Start_WithRemovedOrPredecessorSettings_WarnsAndIgnoresThem()
    {
        await using var api = await ApiServer.StartAsync(
            "--print:maxwaiting=3",
            "--API_PORT=1337",
            "--PWA_VAPID_CLAIMS={'sub': 'mailto:it@example.org'}",
            "--PUSH_NOTIFICATIONS_SETTINGS={}"
        );

        Assert.Contains("print:maxwaiting has no effect", api.Log, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(new PrintingOptions().MaxWaiting, api.Services.GetRequiredService<PrintingOptions>().MaxWaiting);
        Assert.Matches("Warning: .*API_PORT has no effect.*Urls", api.Log);
        Assert.Matches("Warning: .*PWA_VAPID_CLAIMS has no effect.*Push:Subject", api.Log);
        Assert.Matches("Warning: .*PUSH_NOTIFICATIONS_SETTINGS has no effect.*Push:PrivateKey", api.Log);
    }
}
