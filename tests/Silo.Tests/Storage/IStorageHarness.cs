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
