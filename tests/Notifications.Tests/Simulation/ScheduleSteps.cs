using Actors.Api.Notifications;
using Actors.Api.Repeats;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>How a message repeats.</summary>
internal enum Rhythm
{
    Weekly,
    Daily,
    Fortnightly,
    DailyForThreeDays,
}

/// <summary>What staff change about a scheduled message.</summary>
internal enum Amendment
{
    NewText,
    ADayLater,
    AnHourLater,
    ADayEarlier,
    MakeUrgent,
}

/// <summary>What the steps about series share.</summary>
internal static class ScheduleSteps
{
    public static ImmutableArray<RepeatDate> Generate(this RepeatDraft rule, TimeZoneInfo zone) =>
        rule.ToRule(zone)?.Generate().Dates ?? [];

    public static async Task<IReadOnlyList<ListedMessage>> ListDatesAsync(this TownWorld world, string series) =>
        (
            await world
                .Get<PushHistoryService>()
                .ListSeriesMessagesAsync(world.Clerk, series, new(Limit: 1_000), World.Cancellation)
        ).Items;

    /// <summary>Returns the dates of a series that the ledger does not have yet, earliest first.</summary>
    public static async Task<List<ListedMessage>> ListNewDatesAsync(this TownWorld world, string series) =>
        [
            .. (await world.ListDatesAsync(series))
                .Where(date => !world.Ledger.Messages.ContainsKey(date.Reference))
                .Reverse(),
        ];

    /// <summary>Notes the dates that a form has added.</summary>
    /// <param name="typed">The time of day in the series' form, or null if it is not known.</param>
    public static void NoteDates(this TownWorld world, Message text, IEnumerable<ListedMessage> dates, TimeOnly? typed)
    {
        var zone = world.Ledger.Zone;
        foreach (var date in dates)
        {
            var local = zone.ToLocalTime(date.Due).Date + typed?.ToTimeSpan();
            world.Ledger.Save(
                text with
                {
                    Reference = date.Reference,
                    Number = world.NextNumber(),
                    Due = date.Due,
                    ValidTo = date.ValidTo,
                    Series = date.SeriesId,
                    SkippedTime = local is { } time && zone.IsInvalidTime(time) ? time.TimeOfDay : null,
                }
            );
        }
    }

    public static Message? FindDate(this TownWorld world, Which which) =>
        world
            .Ledger.FindMessages(message =>
                message is { Series: not null, HasStarted: false } && message.Due > world.Now
            )
            .Pick(which);
}

/// <summary>Staff write a repeated message. One at night meets the change of the clocks.</summary>
[Step("series", "NotificationService.RepeatNotificationAsync", Weight = 30)]
internal sealed record WriteSeries(Audience To, Rhythm Rhythm, bool AtNight) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) =>
        world.CanAddress(To) && To is not Audience.ToBoth && world.Series.Count < 3;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var zone = world.Ledger.Zone;
        var start = AtNight ? new TimeOnly(2, 30) : new TimeOnly(21, 0);
        var first = DateOnly.FromDateTime(zone.ToLocalTime(world.Now + World.Margin) - start.ToTimeSpan()).AddDays(1);
        var (kind, days) = Rhythm switch
        {
            Rhythm.Weekly => (RepeatKind.Weekly, 14),
            Rhythm.Daily => (RepeatKind.Daily, 6),
            Rhythm.Fortnightly => (RepeatKind.EveryTwoWeeks, 28),
            _ => (RepeatKind.Daily, 2),
        };
        var rule = new RepeatDraft(first, start, AtNight ? new TimeOnly(8, 0) : TimeOnly.MinValue)
        {
            Kind = kind,
            LastDay = first.AddDays(days),
        };
        var text = world.Draft(To, Senders.TownHall, world.Now);
        var key = $"form {world.NextNumber()}";
        var id = "";
        var outcome = await world.UseConsoleAsync<NotificationService>(async service =>
            id = await service.RepeatNotificationAsync(world.Clerk, text.ToRequest(), rule, extendedSeries: null, key)
        );
        Invariant.Holds("a valid request succeeds", outcome is Outcome.Done, $"{text}");

        var dates = await world.ListNewDatesAsync(id);
        world.NoteDates(text, dates, start);
        world.Series.Add(new(id, text, rule));
        Invariant.Agree(
            "series: each acknowledged date is listed",
            $"{text}",
            ("the preview", string.Join(", ", rule.Generate(zone).Select(date => date.Times))),
            ("the list", string.Join(", ", dates.Select(date => new TimeWindow(date.Due, date.ValidTo!.Value))))
        );
        Invariant.Holds(
            "series: each date has the typed time",
            dates.TrueForAll(date => date.Due == zone.ToInstant(zone.ToLocalTime(date.Due).Date + start.ToTimeSpan())),
            string.Join(", ", dates.Select(date => date.Due))
        );
        return Outcome.Done;
    }
}

/// <summary>Staff extend the newest series by two weeks, with the values that the form proposes.</summary>
[Step("series", "NotificationService.ExtendNotificationSeriesAsync", Weight = 35)]
internal sealed record Extend : Step<TownWorld>
{
    private const int AddedDays = 14;

    protected override bool IsPossibleIn(TownWorld world) =>
        world.Series is [.., var series]
        && (series.Usual.TopicId is null || world.Ledger.HasTopic(series.Usual.TopicId))
        && world.Ledger.FindMessages(message => message.Series == series.Id) is { Count: < 15 } and [.., var last]
        && last.Due > world.Now;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var series = world.Series[^1];
        var zone = world.Ledger.Zone;
        var form = await world.Get<PushHistoryService>().GetSeriesAsync(world.Clerk, series.Id, World.Cancellation);
        var lastDay = (series.Rule?.LastDay ?? DateOnly.FromDateTime(zone.ToLocalTime(form.Last.Due))).AddDays(
            AddedDays
        );
        var text = series.Usual with
        {
            Title = form.Text.Summary,
            Body = form.Text.Body,
            IsUrgent = form.Text.IsUrgent,
        };
        var request = (text with { Due = text.WrittenAt }).ToRequest();
        var key = $"form {world.NextNumber()}";
        var outcome = await world.UseConsoleAsync<NotificationService>(service =>
            service.ExtendNotificationSeriesAsync(world.Clerk, request, new(series.Id, lastDay, Except: []), key)
        );

        var added = await world.ListNewDatesAsync(series.Id);
        world.NoteDates(text, added, TimeOnly.FromDateTime(form.Series!.Rule.GetShiftedStart()));
        if (series.Rule is { } rule)
        {
            series.Rule = rule with { LastDay = lastDay };
            var expected = series
                .Rule.Generate(zone)
                .Except(rule.Generate(zone))
                .Where(date => date.Times.From > world.Now);
            Invariant.Agree(
                "series: extending a series equals having made it longer",
                $"{series.Usual}",
                (
                    "the typed rule",
                    string.Join(
                        ", ",
                        expected.Select(date =>
                            (series.Usual.Title, series.Usual.IsUrgent, date.Times.From, date.Times.Until)
                        )
                    )
                ),
                (
                    "the extension",
                    string.Join(", ", added.Select(date => (date.Summary, date.Urgent, date.Due, date.ValidTo)))
                )
            );
        }

        return outcome;
    }
}

/// <summary>Staff edit a scheduled message or one date of a series.</summary>
[Step("series", "MessageScheduleService.EditNotificationAsync", Weight = 30)]
internal sealed record Edit(Which Which, Amendment Amendment) : EditStep(Which, Amendment)
{
    protected override bool IncludesFollowing => false;
}

/// <summary>Staff edit "this date and all following".</summary>
[Step("series", "MessageScheduleService.EditNotificationAsync", Weight = 30)]
internal sealed record EditFollowing(Which Which, Amendment Amendment) : EditStep(Which, Amendment)
{
    protected override bool IncludesFollowing => true;
}

/// <summary>Staff skip a date of a series, or restore a skipped one.</summary>
[Step(
    "series",
    "MessageScheduleService.SkipNotificationAsync",
    "MessageScheduleService.UnskipNotificationAsync",
    Weight = 20
)]
internal sealed record ToggleSkip(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.FindDate(Which) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var date = world.FindDate(Which)!;
        world.Ledger.Save(date with { IsStopped = !date.IsStopped, IsWithdrawn = false });
        return await world.UseConsoleAsync<MessageScheduleService>(service =>
            date.IsStopped
                ? service.UnskipNotificationAsync(world.Clerk, date.Reference)
                : service.SkipNotificationAsync(world.Clerk, date.Reference)
        );
    }
}

/// <summary>Staff delete a date and all later ones.</summary>
[Step("series", "MessageScheduleService.EndNotificationSeriesAsync", Weight = 10)]
internal sealed record EndSeries(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.FindDate(Which) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var date = world.FindDate(Which)!;
        world.Ledger.DeleteMessages(message =>
            message.Series == date.Series && message.Due >= date.Due && !message.HasStarted
        );
        world.Series.Single(series => series.Id == date.Series).Rule = null;
        return await world.UseConsoleAsync<MessageScheduleService>(service =>
            service.EndNotificationSeriesAsync(world.Clerk, date.Reference, date.Due)
        );
    }
}

/// <summary>The organisation corrects its time zone. Only the dates of series keep their local times.</summary>
[Step("series", Weight = 8)]
internal sealed record ChangeTimeZone : Step<TownWorld>
{
    /// <remarks>Whether a date that is about to be sent still moves depends on which job runs first.</remarks>
    protected override bool IsPossibleIn(TownWorld world) => world.FindDate(Which.First)?.Due > world.Now.AddMinutes(1);

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var former = world.Ledger.Zone;
        var zone = former.Id == World.Zone.Id ? TimeZones.Find("Europe/London") : World.Zone;
        DateTimeOffset Move(DateTimeOffset time) => zone.ToInstant(former.ToLocalTime(time));

        world.Ledger.Zone = zone;
        foreach (
            var date in world.Ledger.FindMessages(message =>
                message is { Series: not null, HasStarted: false } && message.Due > world.Now
            )
        )
        {
            world.Ledger.Save(
                date.WithTypedTime(date.GetTypedTime(former), zone) with
                {
                    ValidTo = Move(date.ValidTo!.Value),
                }
            );
        }

        return (await world.Staff.PutAsync("/api/organisation/profile", new { name = "Town", timeZone = zone.Id }))
            .Required()
            .Outcome;
    }
}
