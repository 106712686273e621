namespace Actors.Silo.Tests.Storage;

/// <summary>Provides a new database of one kind for each test.</summary>
public interface IStorageHarness : IDisposable
{
    FakeTimeProvider Clock { get; }

    T Service<T>()
        where T : notnull;

    /// <summary>
    /// Returns the service as another process would see it, if the database supports several processes.
    /// </summary>
    T ServiceInAnotherProcess<T>()
        where T : notnull;

    /// <summary>Closes and reopens the database.</summary>
    void Restart();
}

/// <summary>Base class for tests that every kind of database must pass. One subclass per database runs them.</summary>
public abstract class StorageConformance<THarness> : IDisposable
    where THarness : IStorageHarness, new()
{
    protected THarness Storage { get; } = new();

    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        Storage.Dispose();
        GC.SuppressFinalize(this);
    }
}

public sealed class SqliteHarness : IStorageHarness
{
    private readonly TemporaryFolder _folder = new();
    private ServiceProvider _services;

    public SqliteHarness()
    {
        TestStorage.CopyEmptyDatabase(_folder.Path);
        _services = Open();
    }

    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2026, 11, 22, 10, 0, 0, TimeSpan.Zero));

    public T Service<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public T ServiceInAnotherProcess<T>()
        where T : notnull => Service<T>();

    public void Restart()
    {
        _services.Dispose();
        _services = Open();
    }

    public void Dispose()
    {
        _services.Dispose();
        _folder.Dispose();
    }

    private ServiceProvider Open() =>
        new ServiceCollection().AddSingleton<TimeProvider>(Clock).AddSqliteStorage(_folder.Path).BuildServiceProvider();
}
