namespace Actors.Api.Tallying.Reports;

/// <summary>Reports the cards and season passes that would not work as their holders expect.</summary>
internal sealed class PassReadiness : IReadinessSource
{
    public Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    ) => Task.FromResult(Check(context.Forecast, context.Language));

    public static IReadOnlyList<ReadinessFinding> Check(AdmissionForecast forecast, Language language)
    {
        ReadinessFinding?[] findings =
        [
            CheckAllowances(forecast, language),
            CheckInherited(forecast, language),
            CheckPeriods(forecast, language),
        ];
        return [.. findings.OfType<ReadinessFinding>()];
    }

    /// <summary>At a short event, a name such as "Season ticket holder" is only a price category.</summary>
    private static ReadinessFinding? CheckAllowances(AdmissionForecast forecast, Language language)
    {
        var rules = forecast.Rules;
        var types = rules
            .Types.Where(type => forecast.Calendar.IsOngoing && ContradictsName(type, rules.Zones[0]))
            .ToList();
        var tickets = TicketSelection.Of(
            forecast.Tickets.Where(ticket => types.Exists(type => type.Id == ticket.Type))
        );
        if (tickets.Classes is not [{ Type: { } first }, ..])
        {
            return null;
        }

        return new(
            "type_named_like_pass",
            language.N(
                "{count} pass has the wrong number of entries.",
                "{count} passes have the wrong number of entries.",
                tickets.Count
            ),
            DescribeInheritance(rules, first, language),
            Remedy.EditType(language, first)
        )
        {
            Tickets = tickets,
        };
    }

    /// <summary>Beside cards with their own allowance, the entrance's is probably left from earlier rules.</summary>
    private static ReadinessFinding? CheckInherited(AdmissionForecast forecast, Language language)
    {
        var rules = forecast.Rules;
        if (rules.Zones[0] is not { Policy: EntryPolicy.Limited, Max: > 1 } || !rules.Types.Any(type => type.Max > 1))
        {
            return null;
        }

        var types = rules.Types.Where(type => PassPreset.SuggestAllowance(type).Policy is null).ToList();
        var tickets = TicketSelection.Of(
            forecast.Tickets.Where(ticket => types.Exists(type => type.Id == ticket.Type))
        );
        if (tickets.Classes is not [{ Type: { } first }, ..])
        {
            return null;
        }

        return new(
            "type_inherits_entries",
            language.N(
                "{count} ticket gets several entries without being a card.",
                "{count} tickets get several entries without being cards.",
                tickets.Count
            ),
            DescribeInheritance(rules, first, language),
            Remedy.EditType(language, first)
        )
        {
            Tickets = tickets,
        };
    }

    private static string DescribeInheritance(EntryRules rules, string type, Language language) =>
        language.L(
            "“{type}” has no allowance of its own. {rule}",
            AdmissionTexts.GetTypeName(rules, type),
            new RuleSentences(rules, language).DescribePolicy(rules.Zones[0])
        );

    private static bool ContradictsName(TicketType type, Zone main) =>
        type.Policy is null
        && PassPreset.SuggestAllowance(type) switch
        {
            { Policy: EntryPolicy.Unlimited } => main.Policy is EntryPolicy.Once or EntryPolicy.Limited,
            { Max: { } max } => max != (main.Policy == EntryPolicy.Once ? 1 : main.Max),
            _ => false,
        };

    private static ReadinessFinding? CheckPeriods(AdmissionForecast forecast, Language language)
    {
        var tickets = TicketSelection.Of(
            forecast.Tickets.Where(ticket =>
                ticket.ValidUntil == DateTimeOffset.MaxValue
                && forecast.Rules.FindType(ticket.Type)?.ValidFor is not null
            )
        );
        if (tickets.Count == 0)
        {
            return null;
        }

        return new(
            "pass_without_end",
            language.N("{count} pass never expires.", "{count} passes never expire.", tickets.Count),
            language.L("They were issued before their ticket type had a period. Apply the period under that type."),
            new(language.L("Show the ticket types"), Remedy.RulesPage)
        )
        {
            Tickets = tickets,
        };
    }
}
