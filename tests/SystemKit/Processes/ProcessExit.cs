namespace Actors.SystemKit;

/// <summary>An exit of a silo or API process that the test did not ask for.</summary>
/// <param name="Time">When the exit was noticed.</param>
/// <param name="Reason">The exit code, or that the process failed to start.</param>
/// <param name="LastOutput">The last lines that the process printed.</param>
public sealed record ProcessExit(DateTimeOffset Time, string Reason, ImmutableArray<string> LastOutput)
{
    private const int KeptLines = 8;

    internal static ProcessExit Create(string reason, string output) =>
        new(TimeProvider.System.GetUtcNow(), reason, [.. output.TrimEnd().Split('\n').TakeLast(KeptLines)]);

    public override string ToString() => $"{Time:HH:mm:ss.fff} {Reason}:\n    {string.Join("\n    ", LastOutput)}";
}
