using System.Reflection;
using Actors.ApiKit.Simulation.Years;

namespace Actors.ApiKit.Simulation;

/// <summary>The tests of one module's simulation. <c>README.md</c> in this folder explains how to use it.</summary>
public abstract class SimulationTests
{
    /// <summary>The module's subclass of <see cref="Setup"/>.</summary>
    protected abstract Type SetupType { get; }

    /// <summary>The module's subclass of <see cref="YearWorld"/>.</summary>
    protected abstract Type YearWorldType { get; }

    /// <summary>The module's project in <c>api/</c>.</summary>
    protected abstract Assembly ApiAssembly { get; }

    /// <summary>The <see cref="ChangingOperations"/> that have no step, by reason.</summary>
    protected abstract Dictionary<string, string[]> OperationsWithoutStep { get; }

    private static ITestOutputHelper Output => TestContext.Current.TestOutputHelper!;

    [Fact]
    public Task Search_FewSeeds_FindsNoNewFailure() => SearchAsync(new(FirstSeed: 1, Histories: 2));

    [Fact, Slow]
    public Task Search_ManySeeds_FindsNoNewFailure() =>
        Environment.GetEnvironmentVariable("SIMULATION_REPLAY") is { Length: > 0 } file
            ? Assert.AllAsync(File.ReadAllText(file).ReplaceLineEndings("\n").Trim().Split("\n\n"), history =>
                ReplayAsync(history)
            )
            : SearchAsync(new SearchOptions(FirstSeed: 3, Histories: 8).WithEnvironment());

    [Fact]
    public Task Year_WithRetentionErasuresMovesAndRestores_KeepsItsTotals() => RunYearAsync(seed: 1);

    [Theory, Slow]
    [InlineData(2)]
    [InlineData(3)]
    public Task Year_InAnotherOrder_KeepsItsTotals(int seed) => RunYearAsync(seed);

    [Fact, Slow]
    public async Task KnownFailures_Replayed_StillFail()
    {
        await Assert.AllAsync(KnownFailure.Read(SetupType), async known =>
        {
            var run = await Simulator.ReplayAsync(
                known.History,
                tolerated: [.. KnownFailure.Read(SetupType).Where(other => other.Invariant != known.Invariant)]
            );
            Assert.True(
                known.Explains(run),
                $"If this is fixed, move it from {KnownFailure.ListPath} to a regression test. {run}"
            );
        });
    }

    [Fact]
    public async Task ChangingOperations_Each_HasAStepOrAReason()
    {
        await using var api = new ApiFactory();
        await api.StartAsync();
        var operations = ChangingOperations.Find(ApiAssembly, api.Services);
        var withStep = Setup.FindSteps(SetupType).SelectMany(step => StepAttribute.Of(step).Operations).ToHashSet();
        var withReason = OperationsWithoutStep.Values.SelectMany(names => names).ToList();

        string[] problems =
        [
            .. operations.Except(withStep).Except(withReason).Select(name => $"Needs a step or a reason: {name}"),
            .. withStep.Union(withReason).Except(operations).Select(name => $"Is no operation of the module: {name}"),
            .. withStep.Intersect(withReason).Select(name => $"Has a step, so needs no reason: {name}"),
        ];

        Assert.True(problems.Length == 0, string.Join('\n', problems));
        Output.WriteLine($"{withStep.Count} of {operations.Count} operations have a step.");
    }

    /// <summary>Asserts that a history, as a search prints it, runs to its end and keeps the invariants.</summary>
    protected async Task ReplayAsync(string text)
    {
        var history = History.Parse(SetupType, text);

        var run = await Simulator.ReplayAsync(history, Output.WriteLine);

        Assert.True(run.Violation is null, run.ToString());
        Assert.Equal(history.ToString(), run.History.ToString());
    }

    private async Task RunYearAsync(int seed)
    {
        var history = new Year(YearWorldType).Plan(seed);

        var run = await Simulator.ReplayAsync(history);

        Assert.True(run.Violation is null, run.ToString());
        Assert.Equal(history.ToString(), run.History.ToString());
    }

    private async Task SearchAsync(SearchOptions options)
    {
        var search = new RandomSearch(SetupType, options);

        var failures = await search.FindFailuresAsync();

        Output.WriteLine(string.Join('\n', search.Summarise()));
        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }
}
