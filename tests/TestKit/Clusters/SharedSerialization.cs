using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization.Configuration;
using Orleans.Serialization.TypeSystem;

namespace Actors.TestKit;

/// <summary>
/// Speeds up test startup by sharing Orleans' serializer type metadata among all silos, or among all clients. The
/// metadata is slow to build, and depends only on the loaded assemblies.
/// </summary>
internal sealed class SharedSerialization
{
    private static readonly CachedTypeResolver s_resolver = new();

    private TypeConverter? _converter;
    private int _hosts;

    public static SharedSerialization Silos { get; } = new();

    public static SharedSerialization Clients { get; } = new();

    public void AddTo(IServiceCollection services)
    {
        // Only the first host needs to check that every type in a grain interface has a serializer.
        var isFirstHost = Interlocked.Increment(ref _hosts) == 1;
        services.Configure<TypeManifestOptions>(manifest => manifest.EnableConfigurationAnalysis = isFirstHost);
        services.AddSingleton<TypeResolver>(s_resolver);
        services.AddSingleton(provider =>
            LazyInitializer.EnsureInitialized(ref _converter, () =>
                ActivatorUtilities.CreateInstance<TypeConverter>(provider)
            )
        );
    }
}
