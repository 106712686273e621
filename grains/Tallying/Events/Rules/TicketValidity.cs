namespace Actors.Tallying.Events;

/// <summary>When a ticket admits its attendee: within its own dates, and within the periods of its type.</summary>
/// <param name="Start">The start of the ticket's own validity, or null.</param>
/// <param name="End">The exclusive end of the ticket's own validity, or null.</param>
public sealed record TicketValidity(EntryRules Rules, TicketType? Type, DateTimeOffset? Start, DateTimeOffset? End)
{
    /// <summary>The times of the ticket's session, or null. Its own validity is these times with a margin.</summary>
    public TimeWindow? Session { get; init; }

    /// <summary>Returns the span from the first valid moment to the last, or null if there is none.</summary>
    public TimeWindow? GetSpan() =>
        GetWindows() is { Count: > 0 } windows ? new TimeWindow(windows[0].From, windows[^1].Until) : null;

    /// <summary>Returns the valid periods in order. Periods that touch or overlap are joined.</summary>
    public IReadOnlyList<TimeWindow> GetWindows()
    {
        var own = new TimeWindow(Start ?? DateTimeOffset.MinValue, End ?? DateTimeOffset.MaxValue);
        var windows = (Type?.Windows ?? [own])
            .Select(window => Entitlements.GetOverlap(window, own))
            .Where(window => window.From < window.Until)
            .OrderBy(window => window.From);
        var joined = new List<TimeWindow>();
        foreach (var window in windows)
        {
            if (joined.Count == 0 || joined[^1].Until < window.From)
            {
                joined.Add(window);
            }
            else if (joined[^1].Until < window.Until)
            {
                joined[^1] = joined[^1] with { Until = window.Until };
            }
        }

        return joined;
    }

    /// <summary>Describes the limits in the event's time zone. Returns an empty string if there are none.</summary>
    public string Describe(Language language)
    {
        var sentences = new RuleSentences(Rules, language);
        var ownDates = (Start, End) switch
        {
            _ when Session is not null => language.L("Valid only for this session."),
            ({ } start, { } end) when sentences.FormatStart(start) == sentences.FormatEnd(end) => language.L(
                "Valid only {periods}.",
                language.L("on {day}", sentences.FormatEnd(end))
            ),
            ({ } start, { } end) => language.L(
                "Valid from {start} until {end}.",
                sentences.FormatStart(start),
                sentences.FormatEnd(end)
            ),
            ({ } start, null) => language.L("Valid from {start}.", sentences.FormatStart(start)),
            (null, { } end) => language.L("Valid until {end}.", sentences.FormatEnd(end)),
            _ => "",
        };
        return Type?.Windows is null ? ownDates : $"{ownDates} {sentences.DescribeType(Type)}".TrimStart();
    }
}
