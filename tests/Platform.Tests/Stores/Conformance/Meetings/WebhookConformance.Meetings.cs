namespace Actors.Platform.Tests.Stores;

public abstract partial class WebhookConformance<THarness>
{
    [Fact]
    public async Task Conference_MovedBetweenServers_RaisesOneEndedEvent()
    {
        var content = new MeetingDefinition(
            "visio",
            "form-1",
            "RDV",
            [],
            [],
            [],
            UserFullName: null,
            AgentFullName: null,
            "{}",
            NotBefore: null,
            NotAfter: null
        );
        await AddWebhookAsync("crm", WebhookEventTypes.MeetingEnded);

        foreach (var (second, people) in new[] { 0, 1, 2, 0, 0 }.Index())
        {
            await Storage
                .GetService<MeetingEndedWebhooks>()
                .RecordStatusAsync(
                    Guid.Empty,
                    $"server-{second}",
                    content,
                    new(people > 0, people, 0, Now.AddSeconds(second))
                );
        }

        Assert.Equal(Now.AddSeconds(3), Assert.Single(await Queue.ReadWaitingAsync("crm", 9, Cancellation)).Time);
        Assert.Empty(await Storage.GetService<MeetingEndedWebhooks>().ListStartedConferencesAsync(Cancellation));
    }
}
