namespace Actors;

/// <summary>Creates references to grains that are called hundreds of times per second.</summary>
internal static class GrainReferences
{
    /// <summary>
    /// Gets a grain reference using a cached grain type. <c>GetGrain</c> resolves the type by reflection on every call,
    /// which took about 7% of the time of a scan.
    /// </summary>
    public static TGrain GetGrainCached<TGrain>(this IGrainFactory grains, string key)
        where TGrain : IGrainWithStringKey
    {
        if (TypeCache<TGrain>.Type is var (type, interfaceType))
        {
            return (TGrain)grains.GetGrain(GrainId.Create(type, key), interfaceType);
        }

        var grain = grains.GetGrain<TGrain>(key);
        if (grain is GrainReference reference)
        {
            TypeCache<TGrain>.Type = Tuple.Create(reference.GrainId.Type, reference.InterfaceType);
        }

        return grain;
    }

    private static class TypeCache<TGrain>
    {
        public static volatile Tuple<GrainType, GrainInterfaceType>? Type;
    }
}
