using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization.Configuration;
using Orleans.Serialization.TypeSystem;

namespace Actors.TestKit;

/// <summary>
/// Does Orleans' reflection over the serializable types once for all hosts of one kind. Its result depends only on the
/// loaded assemblies, and repeating it is a large part of a host's start.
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
        // The analysis checks that every type in a grain interface has a serializer.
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
