using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>Staff use the dialog that edits a scheduled message.</summary>
internal abstract record EditStep(Which Which, Amendment Amendment) : Step<TownWorld>
{
    protected abstract bool IncludesFollowing { get; }

    private TimeSpan Shift =>
        Amendment switch
        {
            Amendment.ADayLater => TimeSpan.FromDays(1),
            Amendment.ADayEarlier => TimeSpan.FromDays(-1),
            Amendment.AnHourLater => TimeSpan.FromHours(1),
            _ => TimeSpan.Zero,
        };

    /// <remarks>Staff type no time that the clocks skip or repeat.</remarks>
    protected sealed override bool IsPossibleIn(TownWorld world)
    {
        var zone = world.Ledger.Zone;
        return Find(world) is { } message && IsPlain(message.Due) && (message.ValidTo is not { } end || IsPlain(end));

        bool IsPlain(DateTimeOffset time) =>
            !zone.IsAmbiguousTime(time) && !zone.IsInvalidTime(zone.ToLocalTime(time) + Shift);
    }

    protected sealed override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var chosen = Find(world)!;
        var zone = world.Ledger.Zone;
        var text = world.Draft(chosen.To, chosen.Sender, world.Now);
        var dates = world.Ledger.FindMessages(date =>
            date == chosen
            || (IncludesFollowing && date.Series == chosen.Series && date.Due > chosen.Due && !date.HasStarted)
        );
        var edited = dates.OrderBy(date => date != chosen).Select(date => Apply(date, chosen, text, zone)).ToList();
        var before = MessageVersion.From(await world.ReadMessageAsync(chosen.Reference));
        var after = new MessageVersion(
            before.Text with
            {
                Summary = edited[0].Title,
                Body = edited[0].Body,
                IsUrgent = edited[0].IsUrgent,
            },
            edited[0].Due,
            edited[0].ValidTo
        );

        var outcome = await world.UseConsoleAsync<MessageScheduleService>(service =>
            service.EditNotificationAsync(world.Clerk, chosen.Reference, new(before, after, zone), IncludesFollowing)
        );
        var isValid = edited.TrueForAll(date => date.Due > world.Now && date.IsValidAt(date.Due));
        Invariant.Holds(
            "series: an edit is saved exactly if its times are ahead and in order",
            outcome is Outcome.Done == isValid,
            $"{outcome}: {string.Join(", ", edited)}"
        );
        if (isValid)
        {
            edited.ForEach(world.Ledger.Save);
            await CheckExceptionsAsync(world, dates.Where(date => date != chosen));
            NoteRule(world.Series.Find(series => series.Id == chosen.Series), chosen, edited[0], zone);
        }

        return outcome;
    }

    private Message? Find(TownWorld world) =>
        IncludesFollowing
            ? world.FindDate(Which)
            : world
                .Ledger.FindMessages(message => message is { Sender: Senders.TownHall, IsScheduled: true })
                .Pick(Which);

    /// <summary>
    /// As the dialog promises, only the change is applied, a later date keeps what was changed for it alone, and an
    /// expiry moves with its day.
    /// </summary>
    private Message Apply(Message date, Message chosen, Message text, TimeZoneInfo zone)
    {
        var isChosen = date == chosen;
        var local = isChosen ? zone.ToLocalTime(date.Due) : date.GetTypedTime(zone);
        var typed = zone.ToLocalTime(chosen.Due);
        return Amendment switch
        {
            Amendment.NewText when !isChosen && date.HasOwnText => date,
            Amendment.NewText => date with { Title = text.Title, Body = text.Body, HasOwnText = !IncludesFollowing },
            Amendment.MakeUrgent => date with { IsUrgent = date.IsUrgent || !chosen.IsUrgent },
            Amendment.AnHourLater when !isChosen && date.HasOwnTime => date,
            Amendment.AnHourLater => date.WithTypedTime(local.Date + typed.TimeOfDay + Shift, zone) with
            {
                HasOwnTime = !IncludesFollowing,
            },
            _ when !isChosen && date.HasOwnDay => date,
            _ => date.WithTypedTime(local + Shift, zone) with
            {
                ValidTo = date.ValidTo is { } end ? zone.ToInstant(zone.ToLocalTime(end) + Shift) : null,
                HasOwnDay = date.HasOwnDay || !IncludesFollowing,
            },
        };
    }

    private static async Task CheckExceptionsAsync(TownWorld world, IEnumerable<Message> following)
    {
        foreach (var date in following.Where(date => date.HasOwnText))
        {
            var listed = await world.ReadMessageAsync(date.Reference);
            Invariant.Holds(
                "series: editing the following dates keeps the text of an exception",
                listed.Summary == date.Title,
                $"{date} became {listed.Summary}"
            );
        }
    }

    /// <summary>A change of the following dates also holds for those that an extension adds.</summary>
    private void NoteRule(Series? series, Message chosen, Message edited, TimeZoneInfo zone)
    {
        if (!IncludesFollowing || series is not { Rule: { } rule })
        {
            return;
        }

        series.Usual = Amendment switch
        {
            Amendment.NewText => series.Usual with { Title = edited.Title, Body = edited.Body },
            Amendment.MakeUrgent when !chosen.IsUrgent => series.Usual with { IsUrgent = true },
            _ => series.Usual,
        };
        series.Rule =
            Amendment is Amendment.AnHourLater
                ? rule with
                {
                    Start = TimeOnly.FromDateTime(zone.ToLocalTime(edited.Due)),
                }
                : rule with
                {
                    FirstDay = rule.FirstDay?.AddDays(Shift.Days),
                    LastDay = rule.LastDay?.AddDays(Shift.Days),
                };
    }
}
