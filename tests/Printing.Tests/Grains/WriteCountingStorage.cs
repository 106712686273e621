using System.Collections.Concurrent;

namespace Actors.Printing.Tests.Grains;

/// <summary>Grain storage that counts writes.</summary>
internal sealed class WriteCountingStorage : StorageInterceptor
{
    private readonly ConcurrentDictionary<string, int> _writeCounts = new(StringComparer.Ordinal);

    /// <summary>Returns the number of writes to states with the given name.</summary>
    public int GetWriteCount(string name) => _writeCounts.GetValueOrDefault(name);

    protected override void BeforeAccess(string state, bool writes)
    {
        if (writes)
        {
            _writeCounts.AddOrUpdate(state, 1, static (_, count) => count + 1);
        }
    }
}
