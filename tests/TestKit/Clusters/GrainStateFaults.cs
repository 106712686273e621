namespace Actors.TestKit;

/// <summary>Injects failures into grain state storage.</summary>
public class GrainStateFaults : StorageInterceptor
{
    /// <summary>The name of a grain state whose reads and writes fail.</summary>
    public string? StateNameToFail { get; set; }

    /// <summary>The name of a grain state whose writes are committed but then reported as failed.</summary>
    public string? StateNameToFailAfterWrite { get; set; }

    protected override void BeforeAccess(string state, bool writes) => ThrowIf(state == StateNameToFail);

    protected override void AfterWrite(string state) => ThrowIf(state == StateNameToFailAfterWrite);

    protected static void ThrowIf(bool fails)
    {
        if (fails)
        {
            throw new DependencyUnavailableException("No space left on device.");
        }
    }
}
