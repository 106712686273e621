namespace Actors.Silo.Tests.Storage;

/// <summary>Provides a new database of one kind for each test.</summary>
public interface IStorageHarness : IDisposable
{
    FakeTimeProvider Clock { get; }

    T Service<T>()
        where T : notnull;

    /// <summary>
    /// Returns a separate instance of the service, as another process would have, if the database supports several
    /// processes.
    /// </summary>
    T ServiceInAnotherProcess<T>()
        where T : notnull;

    /// <summary>Closes and reopens the database.</summary>
    void Restart();
}
