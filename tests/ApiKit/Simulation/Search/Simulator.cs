namespace Actors.ApiKit.Simulation;

/// <summary>Runs histories, each on a new installation, and checks the invariants after each step.</summary>
internal static class Simulator
{
    public static Task<Run> RunAsync(StepChooser chooser) =>
        RunAsync(chooser.Setup, chooser.Choose, KnownFailure.Read(chooser.Setup.GetType()), trace: null);

    /// <summary>Runs the steps of a history that are possible. Shrinking can remove what a later step needs.</summary>
    /// <param name="tolerated">The failures after which the history continues. By default, all that are known.</param>
    public static Task<Run> ReplayAsync(
        History history,
        Action<string>? trace = null,
        List<KnownFailure>? tolerated = null
    ) =>
        RunAsync(
            history.Setup,
            world => history.Steps.Where(step => step.IsPossible(world)),
            tolerated ?? KnownFailure.Read(history.Setup.GetType()),
            trace
        );

    private static async Task<Dictionary<string, string>> ObserveAsync(World world, Step? step, Outcome outcome)
    {
        // Reading the views can add to the totals, as a public check of a permit does.
        await world.Past.CheckAsync(step);
        var facts = await world.CheckAsync(step, outcome);
        world.CheckExpectations();
        foreach (var emails in world.Mail.All.GroupBy(email => email.To))
        {
            facts[$"emails to {emails.Key}"] = string.Join(" | ", emails.Select(email => email.Subject));
        }

        while (world.Installation.Errors.TryDequeue(out var error))
        {
            Invariant.Holds("no error is logged without an outage", world.IsPartnerFailing || world.Mail.IsDown, error);
        }

        return facts;
    }

    private static List<string> FindChanges(Dictionary<string, string> before, Dictionary<string, string> after) =>
        [.. before.Keys.Union(after.Keys).Where(key => before.GetValueOrDefault(key) != after.GetValueOrDefault(key))];

    private static async Task<Outcome> RunStepAsync(World world, Step step)
    {
        var emailCount = world.Mail.All.Count;
        world.Installation.Routes.Clear();
        world.Trace?.Invoke($"{world.Now:u} {step}");
        var outcome = await world.RunAsync(step);
        world.Trace?.Invoke($"    {string.Join("\n    ", world.Mail.All.Skip(emailCount).Prepend<object>(outcome))}");

        var declared = StepAttribute.Of(step.GetType()).Operations;
        if (outcome is Outcome.Done && declared.Length > 0 && declared.All(ChangingOperations.IsRoute))
        {
            var called = world.Installation.Routes;
            Invariant.Holds(
                "a step calls a route that it declares",
                declared.Intersect(called).Any(),
                $"{step} called {string.Join(", ", called)}"
            );
        }

        return outcome;
    }

    private static async Task<Run> RunAsync(
        Setup setup,
        Func<World, IEnumerable<Step>> getSteps,
        List<KnownFailure> tolerated,
        Action<string>? trace
    )
    {
        var history = new History(setup, []);
        var outcomes = new List<Outcome>();
        var passed = new HashSet<KnownFailure>();
        await using var world = setup.CreateWorld();
        world.Trace = trace;
        try
        {
            await world.StartAsync();
            var before = await ObserveAsync(world, step: null, Outcome.Done);
            foreach (var step in getSteps(world))
            {
                history = history with { Steps = history.Steps.Add(step) };
                var outcome = await RunStepAsync(world, step);
                outcomes.Add(outcome);
                var after = await ObserveAsync(world, step, outcome);
                while (world.Violations.TryDequeue(out var violation))
                {
                    passed.Add(
                        tolerated.Find(known => known.Explains(new(history, outcomes, violation))) ?? throw violation
                    );
                }

                FindChanges(before, after).ForEach(key => trace?.Invoke($"    {key} = {after.GetValueOrDefault(key)}"));
                if (outcome is Outcome.Refused or Outcome.NoEffect)
                {
                    await CheckNoEffectAsync(history, before, after, world.StepBeganAt, world.Now);
                }

                before = after;
            }

            return new(history, outcomes, Violation: null) { Passed = passed };
        }
        catch (Exception exception) when (!World.Cancellation.IsCancellationRequested)
        {
            var violation =
                exception as ViolationException
                ?? new($"nothing throws {exception.GetType().Name}", exception.ToString());
            var evidence = string.Join('\n', (world.Installation?.Errors ?? []).Take(2).Prepend(violation.Evidence));
            return new(history, outcomes, new(violation.Invariant, evidence)) { Passed = passed };
        }
    }

    private static async Task CheckNoEffectAsync(
        History history,
        Dictionary<string, string> before,
        Dictionary<string, string> after,
        DateTimeOffset start,
        DateTimeOffset end
    )
    {
        var changes = FindChanges(before, after);
        if (changes.Count == 0)
        {
            return;
        }

        var caused = changes
            .Except(await FindChangesByTimeAsync(history, start, end))
            .Select(key =>
                $"{key}: {before.GetValueOrDefault(key, "none")} became {after.GetValueOrDefault(key, "none")}"
            )
            .ToList();
        var cause =
            history.Steps[^1] is Repeat
                ? $"a repeated {history.Steps.Last(step => step is not (Repeat or Deactivate or Restart)).GetType().Name}"
                : history.Steps[^1].GetType().Name;
        Invariant.Holds($"no effect: {cause} changes nothing", caused.Count == 0, string.Join('\n', caused));
    }

    /// <summary>
    /// A step takes a few seconds, in which something else can become due. This control runs the history again with a
    /// wait in place of its last step, and returns what changes even so.
    /// </summary>
    private static async Task<List<string>> FindChangesByTimeAsync(
        History history,
        DateTimeOffset start,
        DateTimeOffset end
    )
    {
        await using var world = history.Setup.CreateWorld();
        await world.StartAsync();
        var before = await ObserveAsync(world, step: null, Outcome.Done);
        foreach (var step in history.Steps.SkipLast(1).Where(step => step.IsPossible(world)))
        {
            // Settling can take one round more than in the first run, and must not hide what became due in it.
            var facts = await ObserveAsync(world, step, await world.RunAsync(step));
            before = world.Now <= start ? facts : before;
        }

        // An activation or a start may do at once what a reminder would have done within a minute.
        await world.PassTimeAsync(end + ReminderExtensions.RetryInterval);
        return FindChanges(before, await ObserveAsync(world, new Wait(Pause.TenMinutes), Outcome.Done));
    }
}
