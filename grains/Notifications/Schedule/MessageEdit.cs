namespace Actors.Notifications;

/// <summary>
/// A change to a scheduled message. Only the differences are applied, so that the following dates of a series keep
/// their own exceptions, and a link that staff cannot see is kept.
/// </summary>
public sealed record MessageEdit(MessageVersion Before, MessageVersion After, TimeZoneInfo TimeZone)
{
    /// <summary>Applies the change to one date. Times move in local time, also across a change of the clocks.</summary>
    internal NotificationContent ApplyTo(NotificationContent content, DateTimeOffset due)
    {
        var before = TimeZone.ToLocalTime(Before.Due);
        var after = TimeZone.ToLocalTime(After.Due);
        var own = TimeZone.ToLocalTime(due);
        var day = own.Date + (after.Date - before.Date);
        var timeOfDay = Choose(version => TimeZone.ToLocalTime(version.Due).TimeOfDay, own.TimeOfDay);
        var expiry = Choose(
            version => MeasureExpiry(version.Due, version.ValidTo),
            MeasureExpiry(due, content.ValidTo)
        );
        return content with
        {
            Origin = Choose(version => version.Text.Origin, content.Origin),
            Summary = Choose(version => version.Text.Summary, content.Summary),
            Body = Choose(version => version.Text.Body, content.Body),
            Url = Choose(version => version.Text.Link, content.Url),
            Urgency = Choose(version => version.Text.IsUrgent ? Urgency.High : Urgency.Normal, content.Urgency),
            ValidFrom = TimeZone.ToInstant(day + timeOfDay),
            ValidTo = expiry is null ? null : TimeZone.ToInstant(day + expiry.Value),
        };
    }

    private T Choose<T>(Func<MessageVersion, T> select, T own) =>
        EqualityComparer<T>.Default.Equals(select(Before), select(After)) ? own : select(After);

    /// <summary>Measures an expiry from the start of the local day on which the message is sent.</summary>
    private TimeSpan? MeasureExpiry(DateTimeOffset due, DateTimeOffset? validTo) =>
        validTo is { } end ? TimeZone.ToLocalTime(end) - TimeZone.ToLocalTime(due).Date : null;
}

/// <summary>The values of a scheduled message that staff can edit.</summary>
public sealed record MessageVersion(MessageText Text, DateTimeOffset Due, DateTimeOffset? ValidTo)
{
    public static MessageVersion From(ListedMessage message) =>
        new(MessageText.From(message), message.Due, message.ValidTo);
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
