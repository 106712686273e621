using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Serialization.Configuration;
using Orleans.Serialization.TypeSystem;

namespace Actors.TestKit;

/// <summary>
/// Speeds up test startup by building Orleans' serializer type metadata only once for each kind of host.
/// The metadata depends only on the loaded assemblies, so it is safe to share.
/// </summary>
internal sealed class SharedSerialization
{
    private static readonly CachedTypeResolver s_resolver = new();

    private TypeConverter? _converter;
    private IOptions<TypeManifestOptions>? _manifest;
    private int _hostCount;

    public static SharedSerialization ForSilos { get; } = new();

    public static SharedSerialization ForApis { get; } = new();

    public static SharedSerialization ForClients { get; } = new();

    public void AddTo(IServiceCollection services)
    {
        // Only the first host needs to check that every type in a grain interface has a serializer.
        var isFirstHost = Interlocked.Increment(ref _hostCount) == 1;
        services.Configure<TypeManifestOptions>(manifest => manifest.EnableConfigurationAnalysis = isFirstHost);
        if (!isFirstHost)
        {
            services.AddSingleton(provider =>
                LazyInitializer.EnsureInitialized(ref _manifest, () => CreateManifest(provider))
            );
        }

        services.AddSingleton<TypeResolver>(s_resolver);
        services.AddSingleton(provider =>
            LazyInitializer.EnsureInitialized(ref _converter, () =>
                ActivatorUtilities.CreateInstance<TypeConverter>(provider)
            )
        );
    }

    private static IOptions<TypeManifestOptions> CreateManifest(IServiceProvider provider) =>
        Options.Create(provider.GetRequiredService<IOptionsFactory<TypeManifestOptions>>().Create(Options.DefaultName));
}
