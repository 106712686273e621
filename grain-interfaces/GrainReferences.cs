namespace Actors;

/// <summary>Creates references to grains whose type Orleans finds from their interface.</summary>
internal static class GrainReferences
{
    /// <summary>
    /// Gets a grain reference using a cached grain type. <c>GetGrain</c> resolves the type by reflection on every call,
    /// which took about 7% of the time of a scan.
    /// </summary>
    /// <exception cref="SiloUnavailableException">No known silo hosts the grain.</exception>
    public static TGrain GetGrainCached<TGrain>(this IGrainFactory grains, string key)
        where TGrain : IGrainWithStringKey
    {
        if (TypeCache<TGrain>.Type is var (type, interfaceType))
        {
            return (TGrain)grains.GetGrain(GrainId.Create(type, key), interfaceType);
        }

        var grain = Resolve<TGrain>(grains, key);
        if (grain is GrainReference reference)
        {
            TypeCache<TGrain>.Type = Tuple.Create(reference.GrainId.Type, reference.InterfaceType);
        }

        return grain;
    }

    private static TGrain Resolve<TGrain>(IGrainFactory grains, string key)
        where TGrain : IGrainWithStringKey
    {
        try
        {
            return grains.GetGrain<TGrain>(key);
        }
        catch (ArgumentException exception) when (exception.ParamName is null)
        {
            // An API process learns the grain types from the first silo that it reaches.
            throw new SiloUnavailableException($"No known silo hosts {typeof(TGrain).Name}.", exception);
        }
    }

    private static class TypeCache<TGrain>
    {
        public static volatile Tuple<GrainType, GrainInterfaceType>? Type;
    }
}
