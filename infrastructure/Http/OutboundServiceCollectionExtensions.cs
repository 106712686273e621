namespace Actors.Http;

/// <summary>Registers <see cref="OutboundConnections"/>.</summary>
public static class OutboundServiceCollectionExtensions
{
    public static IServiceCollection AddOutboundConnections(this IServiceCollection services)
    {
        services.TryAddSingleton(provider =>
            OutboundConnections.Create(provider.GetService<OutboundOptions>() ?? new())
        );
        return services;
    }
}
