namespace Actors.Settings;

/// <summary>Provides access to options instances before the service provider is built.</summary>
public static class ServiceSettings
{
    public static T GetSettings<T>(this IServiceCollection services)
        where T : class => (T)services.First(service => service.ServiceType == typeof(T)).ImplementationInstance!;
}
