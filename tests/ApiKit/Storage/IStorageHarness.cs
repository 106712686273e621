namespace Actors.ApiKit;

/// <summary>Provides a new, empty SQLite or PostgreSQL database for each test.</summary>
public interface IStorageHarness : IDisposable
{
    FakeTimeProvider Clock { get; }

    T GetService<T>()
        where T : notnull;

    /// <summary>
    /// Returns a second instance of a service, to simulate another process on the same database. On SQLite, which only
    /// one process uses, it returns the first instance.
    /// </summary>
    T GetServiceOfAnotherProcess<T>()
        where T : notnull;

    /// <summary>Closes and reopens the database.</summary>
    void Restart();
}
