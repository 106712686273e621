namespace Actors.Api.Tallying.Events;

/// <summary>
/// The entry rules for common kinds of event. A preset changes only what it is about, so presets can be combined, and
/// applying one twice changes nothing.
/// </summary>
/// <param name="rules">The campaign's current rules.</param>
/// <param name="entries">The number of entries of a multi-entry pass, or null for the default.</param>
/// <param name="language">The language of descriptions, and of the names of new zones and ticket types.</param>
/// <param name="stops">The names of the stops for head counts, in order.</param>
internal sealed class RulePresets(
    EntryRules rules,
    int? entries,
    Language language,
    IReadOnlyList<string>? stops = null
)
{
    public const string SingleEntrance = "single-entrance";
    public const string SeveralDays = "several-days";
    public const string Zones = "zones";
    public const string MultiEntry = "multi-entry";
    public const string Passes = "passes";
    public const string HeadCounts = "head-counts";
    public const int DefaultEntries = 10;

    private const int WorkshopCapacity = 30;

    private TimeOnly DayEnd => EventHours.SuggestDayEnd(rules.Event);

    private Zone MainZone => rules.Zones[0];

    private int Entries => EntryRulesParser.ParseEntries("entries", entries ?? DefaultEntries);

    /// <summary>Describes every preset and what it would change.</summary>
    /// <exception cref="ProblemException">The number of entries is out of range.</exception>
    public PresetView[] Describe() =>
        [
            Describe(
                SingleEntrance,
                language.L("Single entrance"),
                language.L("Every ticket gets in, and can return after checking out. For a concert or a party.")
            ),
            Describe(
                SeveralDays,
                language.L("Several days"),
                language.L("Days for each ticket type, and a check-out every night. For a conference or a festival.")
            ),
            Describe(
                Zones,
                language.L("Zones"),
                language.L("Adds a VIP lounge and a workshop with limited seats, which you can rename and adapt.")
            ),
            Describe(
                Passes,
                language.L("Cards and season passes"),
                language.L(
                    "A card that can be topped up beside a season pass, without check-outs. For a pool or a gym."
                )
            ),
            Describe(
                MultiEntry,
                language.L("Fixed number of entries"),
                language.L("Every ticket gets in the same number of times. For a course.")
            ),
            Describe(
                HeadCounts,
                language.L("Head counts"),
                language.L("Shows who is missing at each stop, and stores the names on the phones. For a school trip.")
            ),
        ];

    /// <exception cref="ProblemException">The preset does not exist, or cannot be applied to this campaign.</exception>
    public EntryRulesChange CreateChange(string id, IReadOnlyList<TypeDaysRow>? days = null) =>
        id switch
        {
            SingleEntrance => new(Zones: [CreateSingleEntrance()]),
            SeveralDays => CreateSeveralDays(days ?? SuggestDays()),
            Zones => CreateZones(),
            Passes => new PassPreset(rules, Entries, language).CreateChange(),
            MultiEntry => new(Zones: [CreateMultiEntry()]),
            HeadCounts => HeadCountPreset.CreateChange(rules, stops ?? []),
            _ => throw new ProblemException(EntryRulesProblems.PresetUnknown),
        };

    /// <summary>Suggests days for the event's ticket types. An event without types gets one for each day.</summary>
    public TypeDaysRow[] SuggestDays()
    {
        var rows = TypeDaysRow.Suggest(rules, rules.Types);
        if (!rules.Types.All(type => DayNames.IsNumbered(type.Name ?? type.Id)))
        {
            return rows;
        }

        var added = new TypeDays(rules)
            .Days.Select(
                (day, index) =>
                    new TypeDaysRow(GetOrCreateType($"day-{index + 1}", Translatable("Day {number}", index + 1)), [day])
            )
            .Where(row => rules.FindType(row.Type.Id) is null && !rows.Any(known => known.Days.Overlaps(row.Days)));
        return [.. rows, .. added];
    }

    private PresetView Describe(string id, string name, string description)
    {
        if (id == SeveralDays && !HasSeveralDays())
        {
            return new PresetView(id, name, description, [], language.Translate(EntryRulesProblems.DatesNeeded.Title));
        }

        var change = CreateChange(id);
        var zones = change.Zones ?? [];
        var types = change.Types ?? [];

        // A lookup returns the first match, so the changed items hide the current ones.
        var main = Array.Find(zones, zone => zone.Id == Zone.MainId) ?? MainZone;
        var next = rules with { Zones = [main, .. zones, .. rules.Zones], Types = [.. types, .. rules.Types] };
        var before = new RuleSentences(rules, language);
        var after = new RuleSentences(next, language);
        var zoneChanges = zones.Select(zone => new PresetChange(
            "zone",
            zone.Id,
            AdmissionTexts.GetZoneName(language, next, zone.Id),
            rules.FindZone(zone.Id) is { } current ? before.DescribeZone(current) : null,
            after.DescribeZone(zone)
        ));
        var typeChanges = types.Select(type => new PresetChange(
            "ticketType",
            type.Id,
            AdmissionTexts.GetTypeName(next, type.Id),
            rules.FindType(type.Id) is { } current ? before.DescribeTypeInFull(current) : null,
            after.DescribeTypeInFull(type)
        ));
        var changes = zoneChanges.Concat(typeChanges).Where(item => item.Before != item.After || IsRenamed(item));
        return new PresetView(id, name, description, [.. changes], Problem: null);
    }

    private bool IsRenamed(PresetChange change) =>
        change.Kind == "zone" && change.Name != AdmissionTexts.GetZoneName(language, rules, change.Id);

    private bool HasSeveralDays() => new TypeDays(rules).Days.Length > 1;

    private Zone CreateSingleEntrance()
    {
        var zone = new Zone(
            Zone.MainId,
            MainZone.Name,
            Capacity: MainZone.Capacity,
            RefuseWhenFull: MainZone.RefuseWhenFull
        );
        return NightlyCheckOut.IsDefault(rules) ? NightlyCheckOut.TurnOn(rules, zone) : zone;
    }

    private Zone CreateMultiEntry() => MainZone with { Policy = EntryPolicy.Limited, Max = Entries };

    private EntryRulesChange CreateSeveralDays(IReadOnlyList<TypeDaysRow> days)
    {
        if (!HasSeveralDays())
        {
            throw new ProblemException(EntryRulesProblems.DatesNeeded);
        }

        var isChosen = !NightlyCheckOut.IsDefault(rules);
        var zones = rules.Zones.Select(zone =>
            zone with
            {
                DayEnds = DayEnd,
                CheckOut = true,
                IsCheckOutChosen = isChosen,
            }
        );
        var types = days.Select(row => row.ToType(rules, DayEnd));
        return new EntryRulesChange(Zones: [.. zones], Types: [.. types]);
    }

    private EntryRulesChange CreateZones()
    {
        var vip = GetOrCreateType("vip", Verbatim("VIP"));
        Zone[] examples =
        [
            new("vip", language.L("VIP lounge"), EntryPolicy.Unlimited, Types: [vip.Id]),
            new("workshop", language.L("Workshop"), Capacity: WorkshopCapacity, RefuseWhenFull: true),
        ];
        var zones = examples
            .Where(zone => rules.FindZone(zone.Id) is null)
            .Select(zone =>
                zone with
                {
                    DayEnds = MainZone.DayEnds,
                    CheckOut = MainZone.CheckOut,
                    IsCheckOutChosen = MainZone.IsCheckOutChosen,
                }
            );
        return new EntryRulesChange(Zones: [.. zones], Types: [vip]);
    }

    /// <summary>Returns the ticket type with this name in any language, such as one that an import created.</summary>
    private TicketType GetOrCreateType(string id, LocalizableText name)
    {
        var namesakes = Languages.All.Select(other => RuleIds.FindType(rules, other.Translate(name)));
        return rules.FindType(id)
            ?? namesakes.FirstOrDefault(type => type is not null)
            ?? new TicketType(id, language.Translate(name));
    }
}
