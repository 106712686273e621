using Actors.Http;

namespace Actors.Mail;

/// <summary>Registers the mail services.</summary>
public static class MailServiceCollectionExtensions
{
    /// <summary>Adds the mail queue and sender. Requires storage and <see cref="MailOptions"/>.</summary>
    /// <param name="sendsMail">Whether this process sends queued mail. In a cluster, only the silos do.</param>
    public static IServiceCollection AddMail(this IServiceCollection services, bool sendsMail = true)
    {
        services.AddOutboundConnections();
        services.TryAddSingleton<MailServerProvider>();
        services
            .AddSingleton<MailQueue>()
            .AddSingleton<MailLayout>()
            .AddSingleton<MailIdentity>()
            .AddSingleton<SharedConnectionSlot>()
            .AddSingleton<DirectMailer>()
            .AddSingleton<MailThrottle>();
        if (sendsMail)
        {
            services
                .AddSingleton<MailReviews>()
                .AddSingleton<MailDelivery>()
                .AddSingleton<MailConnections>()
                .AddHostedService<MailSender>();
        }

        return services;
    }
}
