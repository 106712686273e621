using System.Collections.Concurrent;

namespace Actors.ApiKit.Simulation;

/// <summary>Runs random histories of one module, and groups their failures by cause.</summary>
internal sealed class RandomSearch(Type setup, SearchOptions options)
{
    /// <summary>A history often waits for the disk or a socket, so two processors need more than two.</summary>
    private const int ConcurrentHistories = 4;

    private readonly Type[] _steps = Setup.FindSteps(setup);
    private readonly List<KnownFailure> _known = KnownFailure.Read(setup);
    private readonly ConcurrentDictionary<int, Run> _runsBySeed = new();

    private static ParallelOptions Concurrency =>
        new() { MaxDegreeOfParallelism = ConcurrentHistories, CancellationToken = World.Cancellation };

    /// <summary>Searches, and describes each failure that is not on the list of known failures.</summary>
    public async Task<IReadOnlyCollection<string>> FindFailuresAsync()
    {
        await Parallel.ForEachAsync(
            Enumerable.Range(options.FirstSeed, options.Histories),
            Concurrency,
            async (seed, _) => _runsBySeed[seed] = await Simulator.RunAsync(new(setup, _steps, seed))
        );

        var groups = _runsBySeed
            .Where(run => run.Value.Violation is not null && !_known.Exists(known => known.Explains(run.Value)))
            .OrderBy(run => run.Value.History.Steps.Length)
            .ThenBy(run => run.Key)
            .GroupBy(
                run => (run.Value.Violation!.Invariant, run.Value.History.Steps.LastOrDefault()?.GetType()),
                run => run.Key
            )
            .ToList();
        var failures = new string[groups.Count];
        await Parallel.ForAsync(0, groups.Count, Concurrency, async (index, _) =>
            failures[index] = await DescribeAsync([.. groups[index]], shrinks: index < options.MaxShrinks)
        );
        return failures;
    }

    /// <summary>Says what ran. A step that rarely succeeds tests little.</summary>
    public IEnumerable<string> Summarise()
    {
        var runs = _runsBySeed.Values;
        var steps = runs.SelectMany(run => run.History.Steps.Zip(run.Outcomes))
            .ToLookup(step => step.First.GetType(), step => step.Second);
        yield return $"{setup.Name}: {runs.Count} histories from seed {options.FirstSeed}, "
            + $"{runs.Sum(run => run.History.Steps.Length)} steps, {runs.Count(run => run.Violation is not null)} failed";

        var successes = _steps.Select(step =>
            $"{step.Name} {steps[step].Count(outcome => outcome is Outcome.Done or Outcome.NoEffect)}/{steps[step].Count()}"
        );
        yield return $"Succeeded/run: {string.Join(", ", successes)}";

        foreach (var known in _known)
        {
            yield return $"Known, {runs.Count(run => known.Explains(run) || run.Passed.Any(passed => passed.ToString() == known.ToString()))} times: {known}";
        }
    }

    private async Task<string> DescribeAsync(int[] seeds, bool shrinks)
    {
        var run = _runsBySeed[seeds[0]];
        if (shrinks)
        {
            run = await new Shrinker(run, history => Simulator.ReplayAsync(history)).ShrinkAsync();
        }

        return $"== {seeds.Length} times, with seeds such as {string.Join(", ", seeds.Take(5))}: {run}";
    }
}
