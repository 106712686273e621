namespace Actors.Notifications;

/// <summary>
/// A change to a scheduled message. Only the differences are applied, so that the following dates of a series keep
/// their other values, and a link that staff cannot see is kept. Times move in local time.
/// </summary>
public sealed record MessageEdit(MessageVersion Before, MessageVersion After, TimeZoneInfo TimeZone)
{
    internal MessageParts Changes => Before.Compare(After, TimeZone);

    /// <summary>Applies the change to one date.</summary>
    /// <param name="kept">The parts that are left as they are.</param>
    /// <param name="rule">The rule whose typed times the date follows, or null.</param>
    internal NotificationContent ApplyTo(
        NotificationContent content,
        DateTimeOffset due,
        MessageParts kept,
        RepeatRule? rule
    )
    {
        var parts = Changes & ~kept;
        var (ownStart, ownEnd) = MessageVersion.ToLocalTimes(due, content.ValidTo, rule, TimeZone);
        var (start, end) = Move(ownStart, ownEnd, parts);
        var hasNewTimes = start != ownStart || end != ownEnd;
        var edited = ApplyText(content, parts);
        return hasNewTimes ? WithTimes(edited, start, end, TimeZone) : edited;
    }

    /// <summary>Applies the change to the dates that an extension will add.</summary>
    internal MessageSeries ApplyTo(MessageSeries series)
    {
        var rule = series.Rule;
        var usualEnd = series.Expires ? rule.GetShiftedEnd() : (DateTime?)null;
        var (start, end) = Move(rule.GetShiftedStart(), usualEnd, Changes);
        if (end <= start)
        {
            // The new time suits the edited date only because that has an expiry of its own.
            end = start.Date + After.MeasureExpiry(TimeZone);
        }

        return series with
        {
            Rule = rule with { StartShift = start - rule.Start, EndShift = (end ?? start.AddDays(1)) - rule.End },
            Content = series.Content is { } content ? ApplyText(content, Changes) : null,
            Expires = end is not null,
        };
    }

    /// <summary>Gives a message local times. The expiry stays after a start that the clocks move forward.</summary>
    internal static NotificationContent WithTimes(
        NotificationContent content,
        DateTime start,
        DateTime? end,
        TimeZoneInfo zone
    ) =>
        content with
        {
            ValidFrom = zone.ToInstant(start),
            ValidTo = end is { } expiry ? zone.ToWindow(start, expiry).Until : null,
        };

    private NotificationContent ApplyText(NotificationContent content, MessageParts parts)
    {
        var text = After.Text;
        var urgency = text.IsUrgent ? Urgency.High : Urgency.Normal;
        return content with
        {
            Origin = parts.HasFlag(MessageParts.Origin) ? text.Origin : content.Origin,
            Summary = parts.HasFlag(MessageParts.Summary) ? text.Summary : content.Summary,
            Body = parts.HasFlag(MessageParts.Body) ? text.Body : content.Body,
            Url = parts.HasFlag(MessageParts.Link) ? text.Link : content.Url,
            Urgency = parts.HasFlag(MessageParts.Urgency) ? urgency : content.Urgency,
        };
    }

    /// <summary>Moves local times. An expiry belongs to the day on which the message is sent.</summary>
    private (DateTime Start, DateTime? End) Move(DateTime start, DateTime? end, MessageParts parts)
    {
        var after = TimeZone.ToLocalTime(After.Due);
        var shift = after.Date - TimeZone.ToLocalTime(Before.Due).Date;
        var day = parts.HasFlag(MessageParts.Day) ? start.Date + shift : start.Date;
        var timeOfDay = parts.HasFlag(MessageParts.TimeOfDay) ? after.TimeOfDay : start.TimeOfDay;
        var expiry = parts.HasFlag(MessageParts.Expiry) ? After.MeasureExpiry(TimeZone) : end - start.Date;
        return (day + timeOfDay, day + expiry);
    }
}

/// <summary>The values of a scheduled message that staff can edit.</summary>
public sealed record MessageVersion(MessageText Text, DateTimeOffset Due, DateTimeOffset? ValidTo)
{
    public static MessageVersion From(ListedMessage message) =>
        new(MessageText.From(message), message.Due, message.ValidTo);

    /// <summary>Returns the local times of a date, or those of its rule where the clocks skipped them.</summary>
    internal static (DateTime Start, DateTime? End) ToLocalTimes(
        DateTimeOffset due,
        DateTimeOffset? validTo,
        RepeatRule? rule,
        TimeZoneInfo zone
    )
    {
        var times = new TimeWindow(due, validTo ?? due);
        var (start, end) = rule?.ToTypedTimes(times, zone)
            ?? (zone.ToLocalTime(times.From), zone.ToLocalTime(times.Until));
        return (start, validTo is null ? null : end);
    }

    /// <summary>Returns the parts in which another version differs.</summary>
    internal MessageParts Compare(MessageVersion other, TimeZoneInfo zone)
    {
        var due = zone.ToLocalTime(Due);
        var otherDue = zone.ToLocalTime(other.Due);
        return When(Text.Origin != other.Text.Origin, MessageParts.Origin)
            | When(Text.Summary != other.Text.Summary, MessageParts.Summary)
            | When(Text.Body != other.Text.Body, MessageParts.Body)
            | When(Text.Link != other.Text.Link, MessageParts.Link)
            | When(Text.IsUrgent != other.Text.IsUrgent, MessageParts.Urgency)
            | When(due.Date != otherDue.Date, MessageParts.Day)
            | When(due.TimeOfDay != otherDue.TimeOfDay, MessageParts.TimeOfDay)
            | When(MeasureExpiry(zone) != other.MeasureExpiry(zone), MessageParts.Expiry);

        static MessageParts When(bool differs, MessageParts part) => differs ? part : MessageParts.None;
    }

    /// <summary>Measures the expiry from the start of the local day on which the message is sent.</summary>
    internal TimeSpan? MeasureExpiry(TimeZoneInfo zone) =>
        ValidTo is { } end ? zone.ToLocalTime(end) - zone.ToLocalTime(Due).Date : null;
}

/// <summary>The outcome of a <see cref="MessageEdit"/>.</summary>
public enum MessageEditOutcome
{
    Saved,

    /// <summary>The message is being sent, or is finished or deleted.</summary>
    NotScheduled,

    /// <summary>A date would be in the past, or would expire before it is sent.</summary>
    InvalidTimes,
}
