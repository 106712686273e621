using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>Lets administrators see and change the retention periods.</summary>
internal sealed class RetentionService(RetentionPeriods periods, RetentionStore store, StaffActions actions)
{
    public async Task<IReadOnlyList<RetentionRuleInfo>> ListAsync(
        Caller caller,
        Language language,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        var rules = await periods.ListAsync(cancellationToken);
        return [.. rules.Select(status => ToInfo(status, language))];
    }

    /// <summary>Changes the given periods, all or none.</summary>
    /// <param name="days">The periods by rule name. Null restores the default.</param>
    public async Task ChangeRetentionAsync(
        Caller caller,
        IReadOnlyDictionary<string, int?> days,
        CancellationToken cancellationToken
    )
    {
        var rules = await periods.ListAsync(cancellationToken);
        var changes = rules
            .Select(status => status.Rule.Name)
            .Where(days.ContainsKey)
            .Select(name => $"{name}: " + (days[name] is { } period ? AuditWords.Days(period) : AuditWords.Default));
        await actions.RunAsync(
            caller,
            PlatformAudit.ChangeRetention,
            Scopes.Admin,
            AuditDetails.Join(", ", changes),
            async () =>
            {
                foreach (var (name, period) in days)
                {
                    EnsureAllowed(rules, name, period);
                }

                await store.SavePeriodsAsync(days, cancellationToken);
                return true;
            }
        );
    }

    private static int GetMinimumDays(RetentionRule rule) => Math.Max(1, (int)Math.Ceiling(rule.Minimum.TotalDays));

    private static RetentionRuleInfo ToInfo(RetentionStatus status, Language language) =>
        new(
            status.Rule.Name,
            language.Translate(status.Rule.Title),
            language.Translate(status.Rule.Description),
            status.Period.TotalDays,
            status.Rule.Default.TotalDays,
            GetMinimumDays(status.Rule),
            status.IsConfigured ? status.Rule.Setting : null,
            status.AwaitsProcesses
        );

    private static void EnsureAllowed(IReadOnlyList<RetentionStatus> rules, string name, int? days)
    {
        if (rules.FirstOrDefault(candidate => candidate.Rule.Name == name) is not { } status)
        {
            var names = string.Join(", ", rules.Select(known => known.Rule.Name));
            throw ProblemException.ForField("days", Translatable("The retention rules are: {names}.", names));
        }

        if (status.IsConfigured)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable(
                    "The setting {setting} determines this period. Change or remove it there.",
                    status.Rule.Setting
                )
            );
        }

        var minimum = GetMinimumDays(status.Rule);
        if (days < minimum || days > RetentionPeriods.MaxDays)
        {
            throw ProblemException.ForField(
                $"days.{name}",
                Translatable(
                    "The period of “{rule}” must be between {min} and {max} days.",
                    status.Rule.Title,
                    minimum,
                    RetentionPeriods.MaxDays
                )
            );
        }
    }
}
