namespace Actors.Mail;

/// <summary>How fast mailings can be sent from now on, within the limits of the mail account.</summary>
public sealed class MailingPace
{
    /// <summary>It bounds the work of an estimate, which a limit of a few emails a day would make large.</summary>
    private static readonly TimeSpan s_horizon = TimeSpan.FromDays(365);

    private readonly DateTimeOffset _now;
    private readonly TimeSpan _interval;
    private readonly int? _perDay;
    private readonly MailUsage _usage;

    /// <param name="interval">The time that each email takes. It must be positive.</param>
    /// <param name="perDay">See <see cref="MailLimits.GetMailingsPerDay"/>.</param>
    internal MailingPace(DateTimeOffset now, TimeSpan interval, int? perDay, MailUsage usage)
    {
        _now = now;
        _interval = interval;
        _perDay = perDay;
        _usage = usage;
    }

    /// <summary>When mailings continue, if they have used their share of the daily limit. Otherwise, null.</summary>
    public DateTimeOffset? WaitsUntil => _usage.CountAt(_now) >= _perDay ? _usage.FindRoom(_perDay, _now) : null;

    /// <summary>Returns when this many emails will have been sent, or null if that takes more than a year.</summary>
    public DateTimeOffset? EstimateEnd(int emails)
    {
        var perHour = (int)Math.Max(1, TimeSpan.FromHours(1) / _interval);
        var usage = _usage;
        var time = _now;
        var remaining = emails;
        while (remaining > 0 && time - _now <= s_horizon)
        {
            time = usage.FindRoom(_perDay, time);
            var room = (_perDay - usage.CountAt(time)) ?? remaining;
            var count = Math.Min(Math.Min(remaining, room), perHour);
            time += _interval * count;
            usage = usage.Add(time, count);
            remaining -= count;
        }

        return remaining > 0 ? null : time;
    }
}
