namespace Actors.Tallying.Mail;

/// <summary>Requests the reminders that are due. It keeps no state: a reminder's derived ID makes it unique.</summary>
internal sealed class AttendeeReminders(
    SignUpPageStore signUpPages,
    EventSessionStore sessions,
    ScheduleNotices notices,
    TimeProvider time
)
{
    /// <summary>More than a session for every minute.</summary>
    private const int MaxSessionsPerDay = 2_000;

    public async Task RequestDueAsync(CancellationToken cancellationToken)
    {
        await notices.WithdrawMisdatedRemindersAsync(cancellationToken);
        foreach (var page in await signUpPages.ListPublicAsync(cancellationToken))
        {
            var now = time.GetUtcNow();
            foreach (var reminder in await ListUpcomingAsync(page, now, cancellationToken))
            {
                var isDue = reminder.Window?.From <= now && now < reminder.Window.Until;
                if (isDue && !await notices.IsRequestedAsync(page.Slug, reminder, cancellationToken))
                {
                    await notices.RequestAsync(page.Slug, reminder, cancellationToken);
                }
            }
        }
    }

    private async Task<IEnumerable<ScheduleNotice>> ListUpcomingAsync(
        SignUpEvent page,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (page is not { Settings.SendsReminder: true, Details: { IsCalledOff: false } details })
        {
            return [];
        }

        if (!details.HasSessions)
        {
            return ReminderRules.ForEvent(details, page.Site) is { } reminder ? [reminder] : [];
        }

        var nextDay = new TimeWindow(now, (now + ReminderRules.Lead).AddTicks(1));
        var upcoming = await sessions.ListAsync(page.Slug, nextDay, MaxSessionsPerDay, cancellationToken);
        return upcoming
            .Where(session => !session.IsCalledOff)
            .Select(session => ReminderRules.ForSession(session, details, page.Site));
    }
}
