using System.Text.RegularExpressions;

namespace Actors.Tallying.Events;

/// <summary>The rules of a pool: cards, season passes and single tickets, whose holders never check out.</summary>
public sealed partial class PassPreset(EntryRules rules, int entries, Language language)
{
    private static readonly PassPeriod s_year = new(Months: 12);

    [GeneratedRegex(
        @"\b(?<entries>[1-9][0-9]{0,2})[\s-]*(entr|visit|swim|session|s[eé]ance|passage|bain|er\b)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex CardName { get; }

    [GeneratedRegex(
        @"(?<!\b(?:low|high|off|peak|basse|haute|hors|neben|haupt|hoch)[ -]?)(?:season|saison)|abonn|unlimited|illimit"
            + "|annu[ae]l|yearly|quarterly|monthly|(?:month|year) pass|membership|mensuel|trimestriel"
            + "|(?:jahres|monats|dauer)karte",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex SeasonPassName { get; }

    [GeneratedRegex(
        @"\b(single|trial|taster|drop-in|essai|unit[eé]|unitaire|unique)\b|\b(einzel|probe|schnupper)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1_000
    )]
    private static partial Regex SingleTicketName { get; }

    public EntryRulesChange CreateChange()
    {
        var types = rules.Types.Select(SuggestAllowance).Select(LimitSingleTicket).ToList();
        if (!types.Exists(type => type.Max == entries))
        {
            AddIfUnused(
                new(
                    $"card-{entries}",
                    language.N("{count}-entry card", "{count}-entry card", entries),
                    Policy: EntryPolicy.Limited,
                    Max: entries
                )
            );
        }

        if (!types.Exists(type => type.Policy == EntryPolicy.Unlimited))
        {
            AddIfUnused(new("season-pass", language.L("Season pass"), Policy: EntryPolicy.Unlimited, ValidFor: s_year));
        }

        // With the nightly check-out, the default policy would let a single ticket in again every day.
        var main = rules.Zones[0];
        var policy = main.Policy == EntryPolicy.AfterExit ? EntryPolicy.Once : main.Policy;
        main = main with
        {
            Policy = policy,
            CheckOut = true,
            IsCheckOutChosen = new EventHours(rules).IsContinuous,
            DayEnds = EventHours.SuggestDayEnd(rules.Event),
        };
        return new EntryRulesChange(Zones: [main], Types: [.. types.Select(MarkIfPass)]);

        void AddIfUnused(TicketType type)
        {
            if (rules.FindType(type.Id) is null)
            {
                types.Add(type);
            }
        }
    }

    /// <summary>Reads the allowance of an imported type from its name. The preview shows the result.</summary>
    public static TicketType SuggestAllowance(TicketType type)
    {
        if (type.Policy is not null)
        {
            return type;
        }

        var name = type.Name ?? type.Id;
        if (CardName.Match(name) is { Success: true } card)
        {
            var max = int.Parse(card.Groups["entries"].ValueSpan, CultureInfo.InvariantCulture);
            return type with { Policy = EntryPolicy.Limited, Max = max };
        }

        return SeasonPassName.IsMatch(name) ? type with { Policy = EntryPolicy.Unlimited } : type;
    }

    private static TicketType MarkIfPass(TicketType type) =>
        type is { Max: > 1 } or { Policy: EntryPolicy.Unlimited } ? type with { IsPass = true } : type;

    /// <summary>Keeps a single ticket from inheriting the entrance's entries, on which others may rely.</summary>
    private TicketType LimitSingleTicket(TicketType type)
    {
        var inheritsMore =
            type.Policy is null && rules.Zones[0].Policy is not (EntryPolicy.AfterExit or EntryPolicy.Once);
        return inheritsMore && SingleTicketName.IsMatch(type.Name ?? type.Id)
            ? type with
            {
                Policy = EntryPolicy.Once,
            }
            : type;
    }
}
