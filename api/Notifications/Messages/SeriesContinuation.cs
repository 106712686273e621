using Actors.Api.Repeats;

namespace Actors.Api.Notifications;

/// <summary>How a repeated message would go on.</summary>
/// <param name="Last">Its last date, which has the recipients.</param>
/// <param name="Text">The text of a new date. A link that can be personal is left out.</param>
/// <param name="Series">The stored rule or a proposed one, or null if staff must enter one.</param>
/// <param name="IsStored">Whether the rule is stored. Otherwise the text is only a proposal too.</param>
internal sealed record SeriesContinuation(ListedMessage Last, MessageText Text, MessageSeries? Series, bool IsStored)
{
    /// <summary>The most dates that are read for a proposal.</summary>
    public const int MaxDates = 1_000;

    /// <param name="last">The last date of the series.</param>
    /// <param name="zone">The organisation's zone. A series keeps its local times when that changes.</param>
    public static SeriesContinuation From(MessageSeries stored, ListedMessage last, TimeZoneInfo zone)
    {
        var text = stored.Content is { } content ? MessageText.From(content) : MessageText.From(last);
        var series = stored with { Rule = stored.Rule with { TimeZone = zone.Id } };
        return new(
            last,
            last.User is null ? text : text with { Link = null },
            stored.Rule.Repeat is null ? null : series,
            IsStored: true
        );
    }

    /// <summary>Proposes a rule for a series that has none, if one gives exactly its dates.</summary>
    /// <param name="dates">The dates of the series, latest first. There is at least one.</param>
    public static SeriesContinuation Propose(ListPage<ListedMessage> dates, TimeZoneInfo zone)
    {
        var times = dates
            .Items.Where(date => date.ValidTo is not null)
            .Select(date => new TimeWindow(date.Due, date.ValidTo!.Value))
            .ToList();
        var series =
            times.Count == dates.Total && RepeatProposal.Find(times, zone, hasSlots: false) is [var only]
                ? new MessageSeries(only.Rule, Content: null, Expires: true, only.Dates[^1].Original)
                : null;

        // A text that only one date has is probably an exception.
        var repeated = dates.Items.GroupBy(MessageText.From).FirstOrDefault(same => same.Skip(1).Any())?.Key;
        return new(dates.Items[0], repeated ?? MessageText.From(dates.Items[0]), series, IsStored: false);
    }
}
