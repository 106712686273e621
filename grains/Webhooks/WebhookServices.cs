using Actors.Notifications;

namespace Actors.Webhooks;

/// <summary>Registers the webhook services in a silo. The host provides options, storage and the mail queue.</summary>
internal static class WebhookServices
{
    public static IServiceCollection AddWebhooks(this IServiceCollection services)
    {
        services.TryAddSingleton<IPushNetwork, PushNetwork>();
        services.AddSingleton<WebhookInstruments>();
        return services
            .AddSingleton<WebhookSender>()
            .AddHostedService<WebhookActivator>()
            .AddHostedService<WebhookRetention>()
            .AddHostedService<ConferenceEndPoller>();
    }
}
