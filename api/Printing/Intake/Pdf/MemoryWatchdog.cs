namespace Actors.Api.Printing;

/// <summary>Ends the <see cref="PdfWorker"/> process if it uses too much memory while this object exists.</summary>
/// <remarks>
/// The runtime's heap limit does not cover the native picture decoders. An operating system's limit would differ on
/// each platform, and make an allocation fail at any place in those decoders.
/// </remarks>
internal sealed class MemoryWatchdog : IDisposable
{
    /// <summary>The exit code of a worker that exceeded the limit. No crash has this code.</summary>
    public const int ExitCode = 75;

    /// <summary>Every picture within the limit on pixels fits, except a large progressive JPEG.</summary>
    private static readonly long s_maxResidentBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes * 3 / 2;

    /// <summary>A decoder fills only a few megabytes in this time.</summary>
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(5);

    private readonly ITimer _timer = TimeProvider.System.CreateTimer(Check, state: null, s_interval, s_interval);

    public void Dispose() => _timer.Dispose();

    private static void Check(object? state)
    {
        if (Environment.WorkingSet > s_maxResidentBytes)
        {
            Environment.Exit(ExitCode);
        }
    }
}
