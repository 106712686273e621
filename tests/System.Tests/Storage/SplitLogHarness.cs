using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

/// <summary>A <see cref="PostgresHarness"/> in which each campaign has its own log counter, as in a running cluster.</summary>
public sealed class SplitLogHarness : IStorageHarness
{
    private readonly PostgresHarness _postgres = new();

    public SplitLogHarness()
    {
        using var split = _postgres.GetService<PostgresDatabase>().GrainPool.CreateCommand(ScanLogCounters.SplitSql);
        split.ExecuteNonQuery();
    }

    public FakeTimeProvider Clock => _postgres.Clock;

    public T GetService<T>()
        where T : notnull => _postgres.GetService<T>();

    public T GetServiceOfAnotherProcess<T>()
        where T : notnull => _postgres.GetServiceOfAnotherProcess<T>();

    public void Restart() => _postgres.Restart();

    public void Dispose() => _postgres.Dispose();
}
