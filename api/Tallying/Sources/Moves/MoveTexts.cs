namespace Actors.Api.Tallying.Sources;

/// <summary>Describes how a move changes the entry rules. Both rules list the same items in the same order.</summary>
internal sealed class MoveTexts(EntryRules before, EntryRules after, Language language)
{
    private readonly RuleSentences _before = new(before, language);
    private readonly RuleSentences _after = new(after, language);

    public string DescribeEvent(EntryRules rules)
    {
        var times = TicketTimes.For(rules, type: null, start: null, end: null);
        var needsZone = before.Event.TimeZone != after.Event.TimeZone && !times.HasTimes;
        return needsZone
            ? $"{times.Describe(language)} ({rules.Event.TimeZone})".TrimStart()
            : times.Describe(language);
    }

    public IEnumerable<MovedRule> ListTypes()
    {
        foreach (var (former, moved) in before.Types.Zip(after.Types))
        {
            if (former.Name != moved.Name || Differ(former.Windows, moved.Windows))
            {
                yield return new(
                    former.Id,
                    former.Name ?? former.Id,
                    moved.Name ?? moved.Id,
                    _before.DescribeType(former),
                    _after.DescribeType(moved)
                );
            }
        }
    }

    public IEnumerable<MovedRule> ListZones()
    {
        foreach (var (former, moved) in before.Zones.Zip(after.Zones))
        {
            var movesDayEnd = former.DayEnds != moved.DayEnds;
            if (movesDayEnd || Differ(former.Windows, moved.Windows))
            {
                var name = AdmissionTexts.GetZoneName(language, before, former.Id);
                yield return new(
                    former.Id,
                    name,
                    name,
                    _before.DescribeOpeningTimes(former) + (movesDayEnd ? DescribeDayEnd(former) : ""),
                    _after.DescribeOpeningTimes(moved) + (movesDayEnd ? DescribeDayEnd(moved) : "")
                );
            }
        }
    }

    public IEnumerable<string> ListWarnings(int strandedTickets, DateTimeOffset now)
    {
        var main = before.Zones[0];
        if (main.CheckOut && main.DayEnds != after.Zones[0].DayEnds && new EventCalendar(before).Span.Contains(now))
        {
            yield return language.L(
                "Attendees who are inside now are still checked out at {time}. Check them in again after that.",
                language.FormatTime(main.DayEnds)
            );
        }

        foreach (var type in after.Types.Where(type => MovedRules.IsOutsideEvent(type.Windows, after)))
        {
            yield return language.L(
                "“{type}” tickets will not be valid on any day of the event.",
                type.Name ?? type.Id
            );
        }

        foreach (var zone in after.Zones.Where(zone => MovedRules.IsOutsideEvent(zone.Windows, after)))
        {
            var name = AdmissionTexts.GetZoneName(language, after, zone.Id);
            yield return language.L("The zone “{zone}” will not be open on any day of the event.", name);
        }

        if (strandedTickets > 0)
        {
            yield return language.N(
                "{count} ticket is valid only on days that the event will no longer have.",
                "{count} tickets are valid only on days that the event will no longer have.",
                strandedTickets
            );
        }
    }

    public IEnumerable<string> ListRevivals(MoveCounts counts, MoveEvent command)
    {
        if (command.Certificates && counts.Revived > 0)
        {
            yield return language.N(
                "{count} expired ticket becomes valid again if it moves.",
                "{count} expired tickets become valid again if they move.",
                counts.Revived
            );
        }

        if (counts.TookPlace && ListTypes().Any())
        {
            yield return language.L(
                "Attendees checked in on the former dates. If a ticket type moves, its old tickets are valid again."
            );
        }
    }

    private string DescribeDayEnd(Zone zone) =>
        " " + language.L("A new day starts at {time}.", language.FormatTime(zone.DayEnds));

    private static bool Differ(TimeWindow[]? former, TimeWindow[]? moved) => !(former ?? []).SequenceEqual(moved ?? []);
}
