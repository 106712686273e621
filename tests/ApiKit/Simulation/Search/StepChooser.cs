namespace Actors.ApiKit.Simulation;

/// <summary>Chooses the setup and the steps of one history from a seed.</summary>
internal sealed class StepChooser
{
    private const int MaxAttempts = 8;

    private readonly Random _random;
    private readonly Type[] _weightedSteps;
    private readonly Dictionary<Type, object> _lastArguments = [];

    /// <summary>How likely a step is to concern the same person or record as the one before.</summary>
    private readonly double _focus;

    public StepChooser(Type setup, Type[] steps, int seed)
    {
        // The first numbers of neighbouring seeds are correlated.
        _random = new(BitConverter.ToInt32(System.Security.Cryptography.SHA256.HashData(BitConverter.GetBytes(seed))));
        Setup = Create<Setup>(setup);
        _focus = Pick([0.2, 0.5, 0.7]);

        var features = steps.Select(step => StepAttribute.Of(step).Feature).Except([StepAttribute.Basics]).ToArray();
        _random.Shuffle(features);
        var used = features.Take(Pick([2, 3, 3, features.Length])).Append(StepAttribute.Basics).ToHashSet();
        _weightedSteps =
        [
            .. steps
                .Where(step => used.Contains(StepAttribute.Of(step).Feature))
                .SelectMany(step => Enumerable.Repeat(step, StepAttribute.Of(step).Weight)),
        ];
    }

    public Setup Setup { get; }

    /// <summary>
    /// Yields 15 to 30 steps. Each is chosen when the one before has run, among those that are possible.
    /// </summary>
    public IEnumerable<Step> Choose(World world)
    {
        var remaining = _random.Next(15, 31);
        while (remaining > 0)
        {
            var kind = Pick(_weightedSteps);
            var candidates = Enumerable.Range(0, MaxAttempts).Select(_ => Create<Step>(kind));
            if (candidates.FirstOrDefault(candidate => candidate.IsPossible(world)) is not { } step)
            {
                continue;
            }

            foreach (var argument in Notation.GetArguments(step).Where(IsSubject))
            {
                _lastArguments[argument.GetType()] = argument;
            }

            remaining--;
            yield return step;
        }
    }

    private static bool IsSubject(object argument) =>
        argument.GetType().IsDefined(typeof(SubjectAttribute), inherit: false);

    private T Create<T>(Type record) =>
        Notation.Create<T>(
            record,
            Notation.GetParameters(record).Select(parameter => ChooseArgument(parameter.ParameterType))
        );

    private object ChooseArgument(Type type) =>
        _lastArguments.TryGetValue(type, out var last) && _random.NextDouble() < _focus
            ? last
            : Pick(Notation.GetChoices(type));

    private T Pick<T>(T[] choices) => choices[_random.Next(choices.Length)];
}
