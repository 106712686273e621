namespace Actors.Platform.Tests.Webhooks;

public sealed partial class WebhookTests
{
    private readonly ScriptedBbb _bbb = new();

    [Fact]
    public async Task MeetingEndedEvent_IsSentEvenIfTheConferenceEndedWhileTheSilosWereDown()
    {
        var (id, events) = (Guid.NewGuid(), Services.GetRequiredService<MeetingEndedWebhooks>());
        await CreateMeetingAsync(id);
        foreach (var isKilled in (bool[])[true, false])
        {
            _bbb.SetParticipantCount(id, 2);
            await WaitForRunningConferencesAsync(1);
            Assert.Equal(0, _receiver.UnreadCount);

            if (isKilled)
            {
                await _world.Cluster.StopAsync(graceful: false);
                await _bbb.EndAsync("visio", $"{id}", "", Cancellation);
                await _world.Cluster.StartAgainAsync();
            }
            else
            {
                await Grains.GetMeetingGrain(id).EndConferenceAsync(close: false);
            }

            await WaitForRunningConferencesAsync(0);
            var ended = await WaitForWebhookEventAsync("meeting.ended");
            Assert.Equal("visio form-1 RDV", $"{ended["slug"]} {ended["idempotentId"]} {ended["name"]}");
            Assert.DoesNotMatch($"{id}", $"{ended}");
        }

        // Conferences are polled only every 30 seconds, so take larger steps.
        Task WaitForRunningConferencesAsync(int count) =>
            AdvanceUntilAsync(
                async () => (await events.ListStartedConferencesAsync(Cancellation)).Length == count,
                stepSeconds: 5
            );
    }

    [Fact]
    public async Task MeetingOutcomeEvent_CancelledTwice_IsSentOnceWithoutTheGuid()
    {
        var id = Guid.NewGuid();
        var other = Guid.NewGuid();
        await CreateMeetingAsync(id);
        await CreateMeetingAsync(other);

        await Grains.GetMeetingGrain(id).CancelAsync();
        await Grains.GetMeetingGrain(id).CancelAsync();
        await Grains.GetMeetingGrain(other).EndConferenceAsync(close: true);

        var first = await WaitForWebhookEventAsync("meeting.outcome");
        Assert.Equal("visio form-1 cancelled", $"{first["slug"]} {first["idempotentId"]} {first["outcome"]}");
        Assert.DoesNotMatch($"{id}", $"{first}");
        Assert.Equal("unknown", $"{(await WaitForWebhookEventAsync("meeting.outcome"))["outcome"]}");
    }

    private async Task CreateMeetingAsync(Guid id)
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
        await Grains.GetMeetingGrain(id).CreateAsync(new(content, "https://example.org"));
    }

    partial void AddConferenceServer(IServiceCollection services)
    {
        var servers = new Dictionary<string, BbbServerOptions>
        {
            ["visio"] = new() { Url = new Uri("https://bbb.example.org/"), Secret = "s" },
        };
        services
            .AddModuleServices([new MeetingsGrainModule()])
            .AddSingleton(Options.Create(new MeetingOptions { Servers = servers }))
            .AddSingleton<IBbbApi>(_bbb);
    }
}
