namespace Actors.Tallying.Sources;

/// <summary>How long places are offered to a session's waiting list.</summary>
/// <param name="End">When all offers end.</param>
internal sealed record OfferTimes(DateTimeOffset SessionStart, DateTimeOffset End)
{
    /// <remarks>People join an event of whole or several days at any time, so its offers last until it ends.</remarks>
    public static OfferTimes For(EventSession? session, EntryRules rules)
    {
        if (session is not null)
        {
            return new(session.Start, session.Start);
        }

        if (EventHours.GetEventWindow(rules) is not { } window)
        {
            return new(DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);
        }

        var hasOneStart = rules.Event.StartTime is not null && window.Until - window.From <= TimeSpan.FromDays(1);
        return new(window.From, hasOneStart ? window.From : window.Until);
    }

    /// <summary>An offer takes at most half of the remaining time, so that the next party has a chance too.</summary>
    public DateTimeOffset GetDeadline(SignUpSettings settings, DateTimeOffset now)
    {
        var longest = TimeSpan.FromHours(settings.OfferHours);
        var left = (now < SessionStart ? SessionStart : End) - now;
        return Limit(now.AddTicks(Math.Clamp(left.Ticks / 2, SignUpLimits.HoldTime.Ticks, longest.Ticks)));
    }

    /// <summary>Returns the time that an open offer exceeds only if the session has been brought forward.</summary>
    public DateTimeOffset GetLatestDeadline(DateTimeOffset now)
    {
        if (now >= SessionStart)
        {
            return End;
        }

        var soonest = now + SignUpLimits.HoldTime;
        return Limit(soonest > SessionStart ? soonest : SessionStart);
    }

    private DateTimeOffset Limit(DateTimeOffset deadline) => deadline < End ? deadline : End;
}
