namespace Actors.Bench.Support;

/// <summary>A benchmark that prints its results next to a baseline from the same run.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Description">The description in the usage text.</param>
/// <param name="RunAsync">Runs the benchmark with the remaining command-line arguments.</param>
internal sealed record Scenario(string Name, string Description, Func<string[], Task> RunAsync);
