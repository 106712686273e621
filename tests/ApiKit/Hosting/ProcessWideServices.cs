using System.Collections.Concurrent;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Json;
using Orleans.Statistics;

namespace Actors.ApiKit;

/// <summary>
/// Shares services between the APIs of a test process. They are expensive to create, and hold no data of an
/// installation.
/// </summary>
internal static class ProcessWideServices
{
    private static readonly ConcurrentDictionary<string, IOptions<JsonOptions>> s_jsonOptionsByZone = new(
        StringComparer.Ordinal
    );

    private static IEnvironmentStatisticsProvider? s_statistics;

    public static void AddTo(IServiceCollection services)
    {
        SharedSerialization.ForApis.AddTo(services);

        // The options cache the code that is generated for each type. Their only setting is the time zone.
        services.AddSingleton(provider =>
            s_jsonOptionsByZone.GetOrAdd(provider.GetRequiredService<PublicOptions>().Zone.Id, zone =>
                Options.Create(CreateJsonOptions(provider, TimeZones.Find(zone)))
            )
        );

        // The constructor of Orleans' provider forces a garbage collection, which promotes the objects of every API.
        var statistics = services.Last(service => service.ServiceType == typeof(IEnvironmentStatisticsProvider));
        services.AddSingleton<IEnvironmentStatisticsProvider>(provider =>
            LazyInitializer.EnsureInitialized(ref s_statistics, () =>
                new UndisposedStatistics(
                    (IEnvironmentStatisticsProvider)
                        ActivatorUtilities.CreateInstance(provider, statistics.ImplementationType!)
                )
            )
        );
    }

    /// <summary>Fixes the zone, so that a change in the API that came first does not reach the others.</summary>
    private static JsonOptions CreateJsonOptions(IServiceProvider provider, TimeZoneInfo zone)
    {
        var options = provider.GetRequiredService<IOptionsFactory<JsonOptions>>().Create(Options.DefaultName);
        var contracts = JsonTypeInfoResolver.Combine([.. options.SerializerOptions.TypeInfoResolverChain]);
        options.SerializerOptions.TypeInfoResolver = TimeConverter.WithTimeZone(() => zone, contracts);
        return options;
    }

    /// <summary>Keeps a host from disposing the shared provider.</summary>
    private sealed class UndisposedStatistics(IEnvironmentStatisticsProvider inner) : IEnvironmentStatisticsProvider
    {
        public EnvironmentStatistics GetEnvironmentStatistics() => inner.GetEnvironmentStatistics();
    }
}
