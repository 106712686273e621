namespace Actors.ApiKit.Simulation;

/// <summary>Removes steps and simplifies arguments, for as long as a history breaks the same invariant.</summary>
internal sealed class Shrinker(Run failure, Func<History, Task<Run>> replay)
{
    private readonly HashSet<string> _tried = [];
    private Run _shortest = failure;

    private History History => _shortest.History;

    public async Task<Run> ShrinkAsync()
    {
        // The last step is kept, because the history had not failed before it.
        for (var size = History.Steps.Length / 2; size > 1; size /= 2)
        {
            await RemoveStepsAsync(size);
        }

        Run before;
        do
        {
            before = _shortest;
            await RemoveStepsAsync(size: 1);
        } while (_shortest != before);

        await SimplifyAsync(History.Setup, setup => History with { Setup = setup });
        for (var index = 0; index < History.Steps.Length; index++)
        {
            var steps = History.Steps;
            await SimplifyAsync(steps[index], step => History with { Steps = steps.SetItem(index, step) });
        }

        return _shortest;
    }

    private async Task RemoveStepsAsync(int size)
    {
        for (var end = History.Steps.Length - 1; end > 0; end = Math.Min(end - size, History.Steps.Length - 1))
        {
            var count = Math.Min(size, end);
            await TryAsync(History with { Steps = History.Steps.RemoveRange(end - count, count) });
        }
    }

    /// <remarks>Subjects stay, because one person is no plainer than another.</remarks>
    private async Task SimplifyAsync<T>(T record, Func<T, History> replace)
        where T : notnull
    {
        var arguments = Notation.GetArguments(record).ToImmutableArray();
        for (var index = 0; index < arguments.Length; index++)
        {
            var type = arguments[index].GetType();
            var plainer = arguments.SetItem(index, Notation.GetChoices(type)[0]);
            var isWorthTrying =
                !plainer.SequenceEqual(arguments) && !type.IsDefined(typeof(SubjectAttribute), inherit: false);
            if (isWorthTrying && await TryAsync(replace(Notation.Create<T>(record.GetType(), plainer))))
            {
                arguments = plainer;
            }
        }
    }

    private async Task<bool> TryAsync(History candidate)
    {
        if (!_tried.Add(candidate.ToString()))
        {
            return false;
        }

        var run = await replay(candidate);
        if (run.Violation?.Invariant != _shortest.Violation!.Invariant)
        {
            return false;
        }

        _shortest = run;
        return true;
    }
}
