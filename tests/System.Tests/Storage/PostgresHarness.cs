using System.Collections.Concurrent;

namespace Actors.SystemTests.Storage;

/// <summary>
/// Provides an empty database on the shared PostgreSQL server. Databases are cleared and reused, because migrating a
/// new one takes longer than most tests.
/// </summary>
public sealed class PostgresHarness : IStorageHarness
{
    private const string ClearTablesSql = """
        DO $$
        DECLARE t text;
        BEGIN
          FOR t IN
              SELECT tablename FROM pg_tables
              WHERE schemaname = 'public'
                  AND tablename NOT IN ('schemaversions', 'orleansquery', 'storage_generation', 'log_head')
          LOOP
            EXECUTE 'DELETE FROM ' || t;
          END LOOP;
          DELETE FROM log_head WHERE name LIKE 'log:%';
          UPDATE log_head SET place = 0, previous = 0;
          PERFORM setval(seqrelid, seqstart, false) FROM pg_sequence
          WHERE seqrelid::regclass::text NOT LIKE 'schemaversions%';
        END $$
        """;

    private static readonly ConcurrentBag<string> s_idleDatabases = [];

    private readonly TemporaryFolder _folder = new();
    private ServiceProvider _services;
    private ServiceProvider? _otherProcessServices;

    public PostgresHarness()
    {
        _services = BuildServices();
        using var empty = _services.GetRequiredService<PostgresDatabase>().GrainPool.CreateCommand(ClearTablesSql);
        empty.ExecuteNonQuery();
    }

    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2026, 11, 22, 10, 0, 0, TimeSpan.Zero));

    public string ConnectionString { get; } = s_idleDatabases.TryTake(out var idle) ? idle : CreateDatabase();

    public T GetService<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public T GetServiceOfAnotherProcess<T>()
        where T : notnull => (_otherProcessServices ??= BuildServices()).GetRequiredService<T>();

    public void Restart()
    {
        _services.Dispose();
        _services = BuildServices();
    }

    public void Dispose()
    {
        _otherProcessServices?.Dispose();
        _services.Dispose();
        _folder.Dispose();
        s_idleDatabases.Add(ConnectionString);
    }

    private ServiceProvider BuildServices() =>
        new ServiceCollection()
            .AddSingleton<TimeProvider>(Clock)
            .AddPostgresStorage(ConnectionString, _folder.Path, canUpgrade: true)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();

#pragma warning disable VSTHRD002 // Called during construction, on a thread without a synchronization context.
    private static string CreateDatabase() =>
        Task.Run(async () => await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync())
            .GetAwaiter()
            .GetResult();
#pragma warning restore VSTHRD002
}
