namespace Actors.Api.Samples;

/// <summary>Adds and removes the samples of all modules. Repeating an interrupted command finishes it.</summary>
internal sealed class SampleDataService(
    IEnumerable<IModuleSample> modules,
    SampleSetStore store,
    OrganisationProvider organisation,
    PollCache cache,
    StaffActions actions,
    TimeProvider time
)
{
    private IEnumerable<IModuleSample> EnabledModules =>
        modules.Where(module => organisation.Current.IsEnabled(module.Product));

    public Task<SampleDataInfo> GetAsync(Caller caller, Language language, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        return cache.ReadAsync(
            caller,
            (caller.BaseUrl, language.Code),
            cancel => DescribeAsync(caller, language, cancel),
            cancellationToken
        );
    }

    public Task AddSampleDataAsync(Caller caller, Language language) =>
        actions.RunAsync(caller, PlatformAudit.AddSampleData, Scopes.Admin, about: "", async () =>
        {
            if (await store.FindAsync(CancellationToken.None) is { IsBeingRemoved: true } leftover)
            {
                await RemoveAsync(leftover);
            }

            // Store the set first, so that a crash leaves no record that a removal could not find.
            var created = new SampleSet(Guid.NewGuid(), time.GetUtcNow(), language.Code, []);
            var set = (await store.ChangeAsync(current => current ?? created))!;

            // The modules run side by side, so one that fails does not hold up the others.
            await Task.WhenAll(EnabledModules.Select(module => AddAsync(caller, module, set)));
            return true;
        });

    public Task RemoveSampleDataAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.RemoveSampleData, Scopes.Admin, about: "", async () =>
        {
            var set = await store.ChangeAsync(current =>
                current is null ? null : current with { IsBeingRemoved = true }
            );
            if (set is not null)
            {
                await RemoveAsync(set);
            }

            return true;
        });

    private static bool IsAdded(IModuleSample module, SampleSet set) =>
        set.AddedModules.Contains(module.Product.Name, StringComparer.Ordinal);

    private async Task AddAsync(Caller caller, IModuleSample module, SampleSet set)
    {
        if (!IsAdded(module, set))
        {
            await module.AddAsync(caller, set);
        }

        var stored = await store.ChangeAsync(current =>
            current?.Seed == set.Seed && !IsAdded(module, current)
                ? current with
                {
                    AddedModules = current.AddedModules.Add(module.Product.Name),
                }
                : current
        );
        if (stored?.Seed != set.Seed || stored.IsBeingRemoved)
        {
            // The removal may have missed what was created after it began.
            await module.RemoveAsync(set);
            throw new ProblemException(Problem.Conflict, Translatable("The sample data was removed."));
        }
    }

    private async Task RemoveAsync(SampleSet set)
    {
        await Task.WhenAll(modules.Select(module => module.RemoveAsync(set)));
        await store.ChangeAsync(current => current?.Seed == set.Seed ? null : current);
    }

    private async Task<SampleDataInfo> DescribeAsync(
        Caller caller,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var set = await store.FindAsync(cancellationToken);
        if (set is not { IsBeingRemoved: false })
        {
            return new SampleDataInfo(Exists: set is not null, IsComplete: false, []);
        }

        var added = EnabledModules.Where(module => IsAdded(module, set));
        var guides = await Task.WhenAll(
            added.Select(module => module.DescribeAsync(caller, set, language, cancellationToken))
        );
        var isComplete = EnabledModules.All(module => IsAdded(module, set));
        return new SampleDataInfo(Exists: true, isComplete, [.. guides.OfType<SampleGuide>()]);
    }
}
