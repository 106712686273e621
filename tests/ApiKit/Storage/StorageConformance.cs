namespace Actors.ApiKit;

/// <summary>Base class for tests that every kind of database must pass. One subclass per database runs them.</summary>
[Trait("Category", "Gate")]
public abstract class StorageConformance<THarness> : IDisposable
    where THarness : IStorageHarness, new()
{
    protected THarness Storage { get; } = new();

    /// <summary>The current test's cancellation token.</summary>
    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        Storage.Dispose();
        GC.SuppressFinalize(this);
    }
}
