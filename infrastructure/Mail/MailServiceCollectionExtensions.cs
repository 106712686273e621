namespace Actors.Mail;

/// <summary>Registers the mail services.</summary>
public static class MailServiceCollectionExtensions
{
    /// <summary>Adds the mail queue and sender. Requires storage and <see cref="MailOptions"/>.</summary>
    /// <param name="sends">Whether this process sends queued mail. In a cluster, only the silos do.</param>
    public static IServiceCollection AddMail(this IServiceCollection services, bool sends = true)
    {
        services.AddSingleton<MailSignal>().AddSingleton<MailQueue>();
        return sends ? services.AddHostedService<MailSender>() : services;
    }
}
