namespace Actors.Tallying;

/// <summary>Registers the services that the tallying grains need in a silo.</summary>
internal static class TallyingServices
{
    /// <summary>Adds gossip, log retention and metrics. The host must register the options and storage.</summary>
    public static IServiceCollection AddTallying(this IServiceCollection services)
    {
        services.AddMetrics();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<CertificateSecrets>();
        services.AddSingleton<TallyingInstruments>();
        services.AddSingleton<GossipService>();
        services.AddHostedService(provider => provider.GetRequiredService<GossipService>());
        return services.AddHostedService<LogRetention>();
    }
}
