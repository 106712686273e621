namespace Actors.Meetings;

/// <summary>Provides the BigBlueButton servers from the settings and those added at run time.</summary>
internal sealed class BbbServers(BbbServerStore store, IOptions<MeetingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_readTimeout = TimeSpan.FromSeconds(1);

    private volatile BbbServerSet? _cached;

    /// <summary>Gets the set that this process last read, or only the configured servers before any read.</summary>
    public BbbServerSet Cached => _cached ?? new(options.Value, []);

    /// <summary>Reads the added servers from the database and updates the cache.</summary>
    public async Task<BbbServerSet> ReadAsync(CancellationToken cancellationToken)
    {
        var servers = new BbbServerSet(options.Value, await store.ListAsync(cancellationToken));
        _cached = servers;
        return servers;
    }

    /// <summary>Reads the servers, falling back to the cache so that joins work during a database outage.</summary>
    public async Task<BbbServerSet> ReadOrCachedAsync()
    {
        try
        {
            return await ReadAsync(CancellationToken.None)
                .WaitAsync(_cached is null ? Timeout.InfiniteTimeSpan : s_readTimeout, time);
        }
        catch (Exception exception) when (exception is IOException or TimeoutException && _cached is not null)
        {
            return Cached;
        }
    }
}

/// <summary>A snapshot of the BigBlueButton servers. A configured server hides an added one of the same name.</summary>
internal sealed class BbbServerSet
{
    private readonly MeetingOptions _settings;

    public BbbServerSet(MeetingOptions settings, ImmutableArray<AddedBbbServer> added)
    {
        _settings = settings;
        Added = added.Where(server => !settings.Servers.ContainsKey(server.Name)).ToDictionary(server => server.Name);
        All = settings
            .Servers.Concat(Added.Select(server => KeyValuePair.Create(server.Key, server.Value.Settings)))
            .ToDictionary();
    }

    public IReadOnlyDictionary<string, BbbServerOptions> All { get; }

    public IReadOnlyDictionary<string, AddedBbbServer> Added { get; }

    /// <summary>Returns the names of the servers behind a slug, or an empty list if the slug is unknown.</summary>
    public IReadOnlyList<string> GetServerNames(string slug) =>
        [
            .. _settings.GetServerNames(slug),
            .. Added.Values.Where(server => server.Name == slug || server.Pool == slug).Select(server => server.Name),
        ];

    /// <summary>Returns the pools that contain a server, or the server's own name if it is in no pool.</summary>
    public IReadOnlyList<string> GetSlugs(string name)
    {
        if (Added.TryGetValue(name, out var server))
        {
            return [server.Pool ?? name];
        }

        var pools = _settings.Pools.Where(pool => pool.Value.Contains(name)).Select(pool => pool.Key);
        return [.. pools.DefaultIfEmpty(name)];
    }
}

/// <summary>A BigBlueButton server that was added at run time.</summary>
/// <param name="Pool">The slug of the pool that it belongs to, or null.</param>
internal sealed record AddedBbbServer(string Name, string? Pool, BbbServerOptions Settings);

/// <summary>Stores the BigBlueButton servers that were added at run time.</summary>
internal sealed class BbbServerStore(Tables tables)
{
    public ValueTask<ImmutableArray<AddedBbbServer>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT name, pool, settings FROM bbb_server ORDER BY name",
            parameters: null,
            row => new AddedBbbServer(row.GetString(0), row.TextOrNull(1), row.Json<BbbServerOptions>(2)),
            cancellationToken
        );

    /// <summary>Adds a server idempotently. Returns false if the name is taken by one with different values.</summary>
    public Task<bool> AddAsync(AddedBbbServer server, CancellationToken cancellationToken) =>
        WriteAsync(
            """
            INSERT INTO bbb_server (name, pool, settings) VALUES (@Name, @Pool, @settings)
            ON CONFLICT (name) DO UPDATE SET pool = excluded.pool
            WHERE bbb_server.settings = excluded.settings AND bbb_server.pool IS NOT DISTINCT FROM excluded.pool
            """,
            server,
            cancellationToken
        );

    public Task<bool> UpdateAsync(AddedBbbServer server, CancellationToken cancellationToken) =>
        WriteAsync(
            "UPDATE bbb_server SET pool = @Pool, settings = @settings WHERE name = @Name",
            server,
            cancellationToken
        );

    public async Task<bool> RemoveAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM bbb_server WHERE name = @name", new { name }, cancellationToken) == 1;

    private async Task<bool> WriteAsync(string sql, AddedBbbServer server, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            sql,
            new
            {
                server.Name,
                server.Pool,
                settings = ColumnTypes.Json(server.Settings),
            },
            cancellationToken
        ) == 1;
}
