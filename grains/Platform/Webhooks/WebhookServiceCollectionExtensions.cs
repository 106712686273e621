using Actors.Http;
using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>Registers the webhook services in a silo. The host provides options, storage and the mail queue.</summary>
internal static class WebhookServiceCollectionExtensions
{
    public static IServiceCollection AddWebhooks(this IServiceCollection services)
    {
        services.AddOutboundConnections();
        services.AddInstruments<WebhookInstruments>();
        return services
            .AddSingleton<WebhookSender>()
            .AddSingleton<WebhookDisabledMailer>()
            .AddSingleton(WebhookDisabledMailer.MailKind)
            .AddSingleton<IMailReviewer>(provider => provider.GetRequiredService<WebhookDisabledMailer>())
            .AddScoped<WebhookFeedReader>()
            .AddScoped<WebhookJoiner>()
            .AddSingleton<ICopyEraser, WebhookCopyEraser>()
            .AddHostedService<WebhookActivator>()
            .AddHostedService<WebhookRetention>();
    }

    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    public static IServiceCollection AddWebhookStores(this IServiceCollection services) =>
        services
            .AddSingleton<WebhookStore>()
            .AddSingleton<WebhookQueue>()
            .AddSingleton(WebhookRetentionRules.Deliveries);
}
