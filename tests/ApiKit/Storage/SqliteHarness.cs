namespace Actors.ApiKit;

public sealed class SqliteHarness : IStorageHarness
{
    private readonly TemporaryFolder _folder = new();
    private ServiceProvider _services;

    public SqliteHarness() => _services = CreateServices().UseEmptyDatabase(_folder.Path).BuildServiceProvider();

    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2026, 11, 22, 10, 0, 0, TimeSpan.Zero));

    public T GetService<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public T GetServiceOfAnotherProcess<T>()
        where T : notnull => GetService<T>();

    public void Restart()
    {
        _services.Dispose();
        _services = CreateServices().BuildServiceProvider();
    }

    public void Dispose()
    {
        _services.Dispose();
        _folder.Dispose();
    }

    private IServiceCollection CreateServices() =>
        new ServiceCollection()
            .AddSingleton<TimeProvider>(Clock)
            .AddSqliteStorage(_folder.Path)
            .AddStores(TestModules.All);
}
