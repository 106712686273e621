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

/// <summary>Options for webhook destinations and event retention.</summary>
internal sealed class WebhookOptions : ISettings
{
    public static string Section => "Webhooks";

    /// <summary>
    /// Host names or IP addresses, as written in webhook URLs, that may be on a private network and may use plain HTTP.
    /// Default: none.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> InternalHosts { get; set; } = [];

    /// <summary>How long events are kept, delivered or not. Default: 30 days.</summary>
    [Range(typeof(TimeSpan), "2.00:00:00", "3650.00:00:00")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(30);

    public bool IsInternalHost(string host) =>
        InternalHosts.Any(allowed =>
            allowed.Trim('[', ']').Equals(host.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// Validates a URL with the rules for push endpoints. The resolved IP address is checked later, on each connection.
    /// </summary>
    public bool Allows(string url)
    {
        try
        {
            var rules = new PushEndpointRules(
                Options.Create(new PushOptions { AllowPrivateEndpoints = IsInternalHost(new Uri(url).IdnHost) })
            );
            return rules.IsAllowed(url, out _, out _);
        }
        catch (UriFormatException)
        {
            // Uri.TryCreate would not be enough, because it accepts hosts for which IdnHost throws.
            return false;
        }
    }

    public IEnumerable<string> Validate() =>
        InternalHosts
            .Where(host => Uri.CheckHostName(host) is UriHostNameType.Unknown)
            .Select(host =>
                $"Webhooks:InternalHosts contains '{host}'. "
                + "Use only host names and IP addresses, without a scheme, port or path."
            );
}

/// <summary>Calls every webhook grain periodically, to activate it after startup or the loss of a silo.</summary>
internal sealed class WebhookActivator(
    IGrainFactory grains,
    WebhookStore hooks,
    TimeProvider time,
    ILogger<WebhookActivator> logger
) : PeriodicService(TimeSpan.FromSeconds(5), time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var webhooks = await hooks.ListAsync(cancellationToken);
        var calls = webhooks.Select(hook => grains.GetWebhookGrain(hook.Id).WakeAsync());
        await Task.WhenAll(calls).WaitAsync(cancellationToken);
    }
}

/// <summary>Deletes expired deliveries every hour.</summary>
internal sealed class WebhookRetention(
    WebhookQueue queue,
    IOptions<WebhookOptions> options,
    TimeProvider time,
    ILogger<WebhookRetention> logger
) : PeriodicService(TimeSpan.FromHours(1), time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            queue.DeleteAsync(Time.GetUtcNow() - options.Value.Retention, limit, cancellationToken)
        );
}
