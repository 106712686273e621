using Actors.Api.Notifications;
using Actors.Api.Repeats;
using Actors.Api.StaffConsole.Notifications;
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
    public static ImmutableArray<TimeWindow> Generate(this RepeatDraft rule, TimeZoneInfo zone) =>
        rule.ToRule(zone)?.Generate(zone).Times ?? [];

    public static async Task<IReadOnlyList<ListedMessage>> ListDatesAsync(
        this TownWorld world,
        string series,
        int limit = 1_000
    ) =>
        (
            await world
                .Get<PushHistoryService>()
                .ListSeriesMessagesAsync(world.Clerk, series, new(Limit: limit), World.Cancellation)
        ).Items;

    /// <summary>Submits the form of a new or extended series, notes the dates, and returns its ID.</summary>
    public static async Task<string> AddDatesAsync(
        this TownWorld world,
        Message text,
        ImmutableArray<TimeWindow> times,
        string? extended
    )
    {
        var request = (text with { Due = text.WrittenAt }).ToRequest();
        var key = $"form {world.NextNumber()}";
        var series = "";
        var outcome = await world.UseConsoleAsync<NotificationService>(async service =>
            series = await service.RepeatNotificationAsync(world.Clerk, request, new(times), extended, key)
        );
        Invariant.Holds("a valid request succeeds", outcome is Outcome.Done, $"{text}");

        var listed = await world.ListDatesAsync(series);
        foreach (var time in times)
        {
            var date = listed.FirstOrDefault(date => date.Due == time.From);
            Invariant.Holds("series: each acknowledged date is listed", date is not null, $"{text} lacks {time}");
            if (!date.Skipped && !world.Ledger.Messages.ContainsKey(date.Reference))
            {
                world.Ledger.Save(
                    text with
                    {
                        Reference = date.Reference,
                        Number = world.NextNumber(),
                        Due = time.From,
                        ValidTo = time.Until,
                        Series = series,
                    }
                );
            }
        }

        return series;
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
        var times = rule.Generate(zone);
        var id = await world.AddDatesAsync(text, times, extended: null);

        var beginsInSkippedHour = zone.IsInvalidTime(first.ToDateTime(start));
        world.Series.Add(
            new(id, text, rule) { IsIrregular = Rhythm is Rhythm.DailyForThreeDays || beginsInSkippedHour }
        );
        world.CheckSeparately(() =>
            Invariant.Holds(
                beginsInSkippedHour
                    ? "series: one that begins in a skipped hour keeps the typed time"
                    : "series: each date has the typed time",
                times.All(time => time.From == zone.ToInstant(zone.ToLocalTime(time.From).Date + start.ToTimeSpan())),
                string.Join(", ", times)
            )
        );
        return Outcome.Done;
    }
}

/// <summary>Staff extend the newest series by two weeks, with the values that the form proposes.</summary>
[Step("series", "NotificationService.RepeatNotificationAsync", Weight = 35)]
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
        var last = await world.ListDatesAsync(series.Id, SeriesPattern.DatesToRead);
        var lastDay = (series.Rule?.LastDay ?? DateOnly.FromDateTime(zone.ToLocalTime(last[0].Due))).AddDays(AddedDays);
        var times = (SeriesPattern.Continue(last, zone, world.Now) with { LastDay = lastDay }).Generate(zone);
        var proposed = SeriesPattern.FindUsualMessage(last);
        if (series.Rule is { } rule)
        {
            series.Rule = rule with { LastDay = lastDay };
            var expected = series.Rule.Generate(zone).Except(rule.Generate(zone));
            world.CheckSeparately(() =>
                Invariant.Agree(
                    series.IsIrregular
                        ? "series: extending a short or edited series equals having made it longer"
                        : "series: extending a series equals having made it longer",
                    $"{series.Usual}",
                    ("the typed rule", $"{series.Usual.Title} {series.Usual.IsUrgent} {string.Join(", ", expected)}"),
                    ("the extension", $"{proposed.Summary} {proposed.Urgent} {string.Join(", ", times)}")
                )
            );
        }

        if (times.IsEmpty || times[0].From <= world.Now)
        {
            return Outcome.Refused;
        }

        var text = series.Usual with
        {
            Title = proposed.Summary,
            Body = proposed.Body,
            IsUrgent = proposed.Urgent,
            Link = proposed.Link,
        };
        await world.AddDatesAsync(text, times, series.Id);
        return Outcome.Done;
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
            world.Series.Single(series => series.Id == date.Series).IsIrregular = true;
            world.Ledger.Save(date with { Due = Move(date.Due), ValidTo = Move(date.ValidTo!.Value) });
        }

        return (await world.Staff.PutAsync("/api/organisation/profile", new { name = "Town", timeZone = zone.Id }))
            .Required()
            .Outcome;
    }
}
