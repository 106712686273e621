using Actors.Api.Repeats;

namespace Actors.Api.StaffConsole.Notifications;

/// <summary>Suggests the values of a form from the last dates of a series, which are given latest first.</summary>
internal static class SeriesPattern
{
    /// <summary>Enough for two weeks of daily messages.</summary>
    public const int DatesToRead = 14;

    /// <summary>Returns the latest message whose text is not an exception for one date.</summary>
    public static ListedMessage FindUsualMessage(IReadOnlyList<ListedMessage> last) =>
        last.GroupBy(MessageText.From).FirstOrDefault(same => same.Skip(1).Any())?.First() ?? last[0];

    public static RepeatDraft Continue(IReadOnlyList<ListedMessage> last, TimeZoneInfo zone, DateTimeOffset now)
    {
        var times = last.Reverse().Select(date => new TimeWindow(date.Due, date.ValidTo ?? date.Due.AddDays(1)));
        return RepeatDraft.Continue([.. times], zone, DateOnly.FromDateTime(zone.ToLocalTime(now))) with
        {
            SlotMinutes = null,
        };
    }

    /// <summary>Keeps the rhythm and the times. A single weekday follows the first day that staff choose.</summary>
    public static RepeatDraft Copy(IReadOnlyList<ListedMessage> last, TimeZoneInfo zone, DateTimeOffset now)
    {
        var pattern = Continue(last, zone, now);
        return pattern with
        {
            FirstDay = null,
            Weekdays = pattern.Weekdays is { Count: > 1 } ? pattern.Weekdays : null,
        };
    }
}
