namespace Actors.Silo.Tests.Storage;

/// <summary>One kind of storage under test, fresh for each test.</summary>
public interface IStorageHarness : IDisposable
{
    FakeTimeProvider Clock { get; }

    T Service<T>()
        where T : notnull;

    /// <summary>The service of another process on the same storage, where there can be one.</summary>
    T Another<T>()
        where T : notnull;

    /// <summary>Closes and opens it again.</summary>
    void Restart();
}

/// <summary>The rules that every kind of storage keeps; a class per kind runs them.</summary>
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

    public T Another<T>()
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
