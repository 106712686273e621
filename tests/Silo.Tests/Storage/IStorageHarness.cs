namespace Actors.Silo.Tests.Storage;

/// <summary>Provides a new, empty SQLite or PostgreSQL database for each test.</summary>
public interface IStorageHarness : IDisposable
{
    FakeTimeProvider Clock { get; }

    T Service<T>()
        where T : notnull;

    /// <summary>
    /// Returns the service as a second process would see it. This is a separate instance only on PostgreSQL, because
    /// SQLite is used by a single process.
    /// </summary>
    T ServiceInAnotherProcess<T>()
        where T : notnull;

    /// <summary>Closes and reopens the database.</summary>
    void Restart();
}
