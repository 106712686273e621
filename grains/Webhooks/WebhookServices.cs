using Actors.Notifications;

namespace Actors.Webhooks;

/// <summary>Registers what webhooks need in a silo; options, storage and the mail queue come from the host.</summary>
internal static class WebhookServices
{
    public static IServiceCollection AddWebhooks(this IServiceCollection services)
    {
        services.TryAddSingleton<IPushNetwork, PushNetwork>();
        services.AddSingleton<WebhookInstruments>();
        return services
            .AddSingleton<WebhookSender>()
            .AddHostedService<WebhookWatch>()
            .AddHostedService<WebhookRetention>()
            .AddHostedService<ConferenceWatch>();
    }
}

/// <summary>Where webhooks may lead, and how long their events are kept.</summary>
internal sealed class WebhookOptions : ISettings
{
    public static string Section => "Webhooks";

    /// <summary>Names or IP addresses, as hooks write them, that may be inside the network and may be reached by plain http. Default: none.</summary>
    [NotSecret]
    public IReadOnlyList<string> InternalHosts { get; set; } = [];

    /// <summary>How long events are kept, delivered or not. Default: 30 days.</summary>
    [Range(typeof(TimeSpan), "2.00:00:00", "3650.00:00:00")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(30);

    public bool IsInternalHost(string host) =>
        InternalHosts.Any(allowed =>
            allowed.Trim('[', ']').Equals(host.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Judges an address by its text, as that of a push endpoint; where its name leads is judged at each connection.</summary>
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
            // Uri.TryCreate is not enough: it takes hosts of which IdnHost throws
            return false;
        }
    }

    public IEnumerable<string> Problems() =>
        InternalHosts
            .Where(host => Uri.CheckHostName(host) is UriHostNameType.Unknown)
            .Select(host =>
                $"Webhooks:InternalHosts has '{host}', but takes names and IP addresses only, without scheme, port or path."
            );
}

/// <summary>Activates the hooks' grains after a start, and after the loss of a silo.</summary>
internal sealed class WebhookWatch(
    IGrainFactory grains,
    WebhookStore hooks,
    TimeProvider time,
    ILogger<WebhookWatch> log
) : PeriodicService(TimeSpan.FromSeconds(5), time, log)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(
                (await hooks.ListAsync(cancellationToken)).Select(hook => grains.GetWebhookGrain(hook.Id).WakeAsync())
            )
            .WaitAsync(cancellationToken);
}

/// <summary>Forgets old deliveries, hour by hour.</summary>
internal sealed class WebhookRetention(
    WebhookQueue queue,
    IOptions<WebhookOptions> options,
    TimeProvider time,
    ILogger<WebhookRetention> log
) : PeriodicService(TimeSpan.FromHours(1), time, log)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInStepsAsync(limit =>
            queue.DeleteAsync(Time.GetUtcNow() - options.Value.Retention, limit, cancellationToken)
        );
}
