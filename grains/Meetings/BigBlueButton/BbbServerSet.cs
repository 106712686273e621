namespace Actors.Meetings;

/// <summary>
/// A snapshot of all BigBlueButton servers: those in the settings and those added at run time. If two have the same
/// name, the one in the settings is used.
/// </summary>
public sealed class BbbServerSet
{
    private readonly MeetingOptions _settings;

    public BbbServerSet(MeetingOptions settings, ImmutableArray<RuntimeBbbServer> added)
    {
        _settings = settings;
        RuntimeServers = added
            .Where(server => !settings.Servers.ContainsKey(server.Name))
            .ToDictionary(server => server.Name);
        All = settings
            .Servers.Concat(RuntimeServers.Select(server => KeyValuePair.Create(server.Key, server.Value.Settings)))
            .ToDictionary();
    }

    public IReadOnlyDictionary<string, BbbServerOptions> All { get; }

    public IReadOnlyDictionary<string, RuntimeBbbServer> RuntimeServers { get; }

    /// <summary>
    /// Returns the server names that a slug stands for: all servers of a pool, or a single server. Returns an empty
    /// list if the slug is unknown.
    /// </summary>
    public IReadOnlyList<string> GetServerNames(string slug) =>
        [
            .. _settings.GetServerNames(slug),
            .. RuntimeServers
                .Values.Where(server => server.Name == slug || server.Pool == slug)
                .Select(server => server.Name),
        ];

    /// <summary>Returns the pools that contain a server, or the server's own name if it is in no pool.</summary>
    public IReadOnlyList<string> GetSlugs(string name)
    {
        if (RuntimeServers.TryGetValue(name, out var server))
        {
            return [server.Pool ?? name];
        }

        var pools = _settings.Pools.Where(pool => pool.Value.Contains(name)).Select(pool => pool.Key);
        return [.. pools.DefaultIfEmpty(name)];
    }
}
