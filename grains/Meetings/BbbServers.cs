namespace Actors.Meetings;

/// <summary>The BigBlueButton servers in force: those of the settings, and those that were added at run time.</summary>
internal sealed class BbbServers(BbbServerStore store, IOptions<MeetingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private volatile BbbServerSet? _last;

    /// <summary>As this process read them last.</summary>
    public BbbServerSet Last => _last ?? new(options.Value, []);

    public async Task<BbbServerSet> ReadAsync(CancellationToken cancellationToken) =>
        _last = new(options.Value, await store.ListAsync(cancellationToken));

    /// <summary>Falls back on the last reading, so that people can join while the database is away.</summary>
    public async Task<BbbServerSet> ReadOrLastAsync()
    {
        try
        {
            return await ReadAsync(CancellationToken.None)
                .WaitAsync(_last is null ? Timeout.InfiniteTimeSpan : Patience, time);
        }
        catch (Exception failure) when (failure is IOException or TimeoutException && _last is not null)
        {
            return Last;
        }
    }
}

/// <summary>The servers at one moment. Of two with the same name, that of the settings counts.</summary>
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

    /// <summary>The names of the servers behind a slug; none when it is unknown.</summary>
    public IReadOnlyList<string> ServersOf(string slug) =>
        [
            .. _settings.ServersOf(slug),
            .. Added.Values.Where(server => server.Name == slug || server.Pool == slug).Select(server => server.Name),
        ];

    /// <summary>The pools that a server is in, or else its own name.</summary>
    public IReadOnlyList<string> SlugsOf(string name) =>
        Added.TryGetValue(name, out var server)
            ? [server.Pool ?? name]
            :
            [
                .. _settings
                    .Pools.Where(pool => pool.Value.Contains(name))
                    .Select(pool => pool.Key)
                    .DefaultIfEmpty(name),
            ];
}

/// <summary>A server that was added at run time.</summary>
/// <param name="Pool">The slug whose meetings it shares, or null.</param>
internal sealed record AddedBbbServer(string Name, string? Pool, BbbServerOptions Settings);

/// <summary>The servers that were added at run time.</summary>
internal sealed class BbbServerStore(Tables tables)
{
    public ValueTask<ImmutableArray<AddedBbbServer>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            "SELECT name, pool, settings FROM bbb_server ORDER BY name",
            parameters: null,
            row => new AddedBbbServer(row.GetString(0), row.TextOrNull(1), row.Json<BbbServerOptions>(2)),
            cancellationToken
        );

    /// <summary>False when a server with other values has the name.</summary>
    public Task<bool> AddAsync(AddedBbbServer server, CancellationToken cancellationToken) =>
        WriteAsync(
            """
            INSERT INTO bbb_server (name, pool, settings) VALUES (@Name, @Pool, @settings) ON CONFLICT (name) DO UPDATE SET pool = excluded.pool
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
