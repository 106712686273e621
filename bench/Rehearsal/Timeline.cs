namespace Actors.Bench.Rehearsal;

/// <summary>Prints the steps of the rehearsal with the time of day, as the logs of the containers have it.</summary>
internal static class Timeline
{
    public static void Note(string text) => Console.WriteLine($"{TimeProvider.System.GetUtcNow():HH:mm:ss} {text}");

    /// <summary>Runs a step, and then prints its result and how long it took.</summary>
    public static async Task RunAsync(string result, Func<Task> step)
    {
        var startedAt = Stopwatch.GetTimestamp();
        await step();
        Note($"{result} ({Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0} s)");
    }
}
