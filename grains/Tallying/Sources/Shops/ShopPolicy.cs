namespace Actors.Tallying.Sources;

/// <summary>The settings of the main zone that a check-in list determines.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-policy")]
internal sealed record ShopPolicy(EntryPolicy Policy, int? Max, bool CheckOut, TimeOnly DayEnds)
{
    /// <summary>A check-out also ends the day, so a later one would move the morning to the day before.</summary>
    private static readonly TimeOnly s_latestDayEnd = new(6, 0);

    public static ShopPolicy From(EntryRules rules)
    {
        var zone = rules.GetZone(Zone.MainId);
        return new(zone.Policy, zone.Max, zone.CheckOut, zone.DayEnds);
    }

    /// <summary>Returns these settings with as much of the list's as can be expressed.</summary>
    public ShopPolicy Follow(ShopList list, EntryRules rules)
    {
        var next = this with { Policy = list.Policy, Max = null };
        return FindCheckOutTime(list, rules) is { } time && time <= s_latestDayEnd
            ? next with
            {
                CheckOut = true,
                DayEnds = time,
            }
            : next;
    }

    public bool Matches(ShopList list, EntryRules rules) =>
        Policy == list.Policy && (FindCheckOutTime(list, rules) is not { } time || (CheckOut && DayEnds == time));

    public Zone ApplyTo(EntryRules rules) =>
        rules.GetZone(Zone.MainId) with
        {
            Policy = Policy,
            Max = Max,
            CheckOut = CheckOut,
            DayEnds = DayEnds,
        };

    private static TimeOnly? FindCheckOutTime(ShopList list, EntryRules rules)
    {
        if (list.CheckOutAt is not { } instant)
        {
            return null;
        }

        var local = TimeZoneInfo.ConvertTime(instant, TimeZones.Find(rules.Event.TimeZone));
        return new TimeOnly(local.Hour, local.Minute);
    }
}
