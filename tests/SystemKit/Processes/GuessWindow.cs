namespace Actors.SystemKit;

/// <summary>Wrong guesses fade when a window of the clock ends: whoever was just refused may then guess once more.</summary>
public static class GuessWindow
{
    /// <summary>What the slowest test needs between its guesses and the last refusal.</summary>
    private static readonly TimeSpan Needed = TimeSpan.FromSeconds(20);

    /// <summary>Waits for the next window when this one is nearly over.</summary>
    public static async Task BeginAsync(CancellationToken cancellationToken)
    {
        var rest = AttemptTable.Window - TimeSpan.FromTicks(TimeProvider.System.GetUtcNow().Ticks % AttemptTable.Window.Ticks);
        if (rest < Needed)
        {
            await Task.Delay(rest, TimeProvider.System, cancellationToken);
        }
    }
}
