namespace Actors.SystemKit;

/// <summary>The zones and ticket types of a test campaign, and the answers that they require.</summary>
/// <remarks>
/// This is deliberately a second implementation of the entry rules. If it used <c>AdmissionRules</c>, a fault
/// test could not find a bug in that class.
/// </remarks>
/// <param name="DayEnd">The end of one day. Other days end at the same time of day in UTC.</param>
internal sealed record TestRules(DateTimeOffset DayEnd)
{
    public const string MainZone = "main";
    public const string StandardType = "standard";
    public const string VipType = "vip";

    /// <summary>A ticket type that was valid only before the test.</summary>
    public const string YesterdayType = "yesterday";

    /// <summary>A ticket type that is valid until <see cref="DayEnd"/>.</summary>
    public const string FirstDayType = "day-1";

    /// <summary>A ticket type that is valid from <see cref="DayEnd"/>.</summary>
    public const string SecondDayType = "day-2";

    /// <summary>One zone for each policy, and one with a ticket type and an automatic check-out.</summary>
    public static ImmutableArray<TestZone> Zones { get; } =
    [
        new(MainZone, "afterExit"),
        new("once", "once"),
        new("limited", "limited", Max: 2),
        new("daily", "daily"),
        new("unlimited", "unlimited"),
        new("lounge", "afterExit", Types: [VipType], CheckOut: true),
    ];

    /// <summary>Creates rules whose first day ends within a minute, so that most tests see the next day too.</summary>
    public static TestRules Create(DateTimeOffset now) =>
        new(DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() / 60 * 60).AddMinutes(1));

    /// <summary>Returns the body of the request that saves a zone. The campaign's time zone must be UTC.</summary>
    public object CreateZoneBody(TestZone zone) =>
        new
        {
            name = zone.Id,
            policy = zone.Policy,
            max = zone.Max,
            types = zone.Types,
            dayEnds = DayEnd.ToString("HH:mm", CultureInfo.InvariantCulture),
            checkOut = zone.CheckOut,
        };

    /// <summary>Returns the correct answer to an entry or exit scan.</summary>
    /// <param name="earlier">The certificate's earlier passages in the scan's zone, ordered by time.</param>
    public string GetAnswer(CheckedScan scan, IReadOnlyList<CheckedScan> earlier)
    {
        if (!scan.IsEntry)
        {
            // An exit counts for a day after the nightly check-out, which is longer than any run.
            return earlier is [.., { IsEntry: true }] ? Answers.Left : Answers.Absent;
        }

        var zone = GetZone(scan.Sent.Zone);
        if (zone.Types is { } types && !Array.Exists(types, type => type == scan.Sent.TicketType))
        {
            return Answers.WrongType;
        }

        if (
            scan.Sent.TicketType == YesterdayType
            || scan.Sent.TicketType == (scan.Time < DayEnd ? SecondDayType : FirstDayType)
        )
        {
            return Answers.WrongTime;
        }

        var entries = earlier.Where(passage => passage.IsEntry).ToList();
        var isUsedUp = zone.Policy switch
        {
            "afterExit" => IsInside(earlier, scan.Time),
            "once" => entries.Count >= 1,
            "limited" => entries.Count >= zone.Max,
            "daily" => entries is [.., var last] && !HasDayEnded(last.Time, scan.Time),
            _ => false,
        };
        return isUsedUp && !scan.Sent.OverridesPolicy ? Answers.Duplicate : Answers.Admitted;
    }

    /// <summary>Returns whether an attendee is inside a zone at a given time.</summary>
    /// <param name="passages">The certificate's passages in that zone, ordered by time.</param>
    public bool IsInside(IReadOnlyList<CheckedScan> passages, DateTimeOffset time) =>
        passages is [.., { IsEntry: true } entry]
        && !(GetZone(entry.Sent.Zone).CheckOut && HasDayEnded(entry.Time, time));

    private static TestZone GetZone(string? id) => Zones.First(zone => zone.Id == id);

    private bool HasDayEnded(DateTimeOffset entryTime, DateTimeOffset time) =>
        Math.Floor((time - DayEnd).TotalDays) > Math.Floor((entryTime - DayEnd).TotalDays);
}
