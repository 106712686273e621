namespace Actors;

/// <summary>Registers the classes that hold metric instruments.</summary>
public static class InstrumentServiceCollectionExtensions
{
    /// <summary>Adds a singleton that is created at startup if metrics are exported.</summary>
    public static IServiceCollection AddInstruments<T>(this IServiceCollection services)
        where T : class => services.AddSingleton<T>().AddSingleton(new InstrumentSet(typeof(T)));
}
