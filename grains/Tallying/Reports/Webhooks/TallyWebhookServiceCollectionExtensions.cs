using Actors.Webhooks;

namespace Actors.Tallying.Reports;

internal static class TallyWebhookServiceCollectionExtensions
{
    /// <summary>Registers the module's webhook event types, and the scan log as their feed.</summary>
    public static IServiceCollection AddTallyWebhooks(this IServiceCollection services)
    {
        foreach (var type in TicketWebhookEvents.Types.Concat(TallyEvents.Types))
        {
            services.AddSingleton(type);
        }

        return services.AddSingleton<IWebhookFeed, TallyEvents>();
    }
}
