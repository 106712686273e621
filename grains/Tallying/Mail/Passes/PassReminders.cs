namespace Actors.Tallying.Mail;

/// <summary>Emails the holders of passes before their last day.</summary>
/// <remarks>
/// A scan or a change of the rules can alter who is due, so each daily run plans the reminders anew. No write of a
/// ticket or a scan touches them.
/// </remarks>
public sealed class PassReminders(
    PassReminderStore store,
    TicketStore tickets,
    HolderLanguageStore languages,
    MailQueue mails,
    OrganisationProvider organisation,
    IGrainFactory grains,
    TimeProvider time
) : IMailReviewer
{
    public Task<ExpiryReminderSettings> ReadSettingsAsync(string campaign, CancellationToken cancellationToken) =>
        store.For(campaign).ReadSettingsAsync(cancellationToken);

    public async Task SaveSettingsAsync(
        string campaign,
        ExpiryReminderSettings settings,
        CancellationToken cancellationToken
    )
    {
        var lastRunDay = GetNextRunDay(await GetRulesAsync(campaign)).AddDays(-1);
        await store.SaveSettingsAsync(campaign, settings, lastRunDay, cancellationToken);
    }

    /// <summary>Counts the emails that the next daily run sends if reminders are on.</summary>
    public async Task<long> CountDueAsync(string campaign, CancellationToken cancellationToken)
    {
        var rules = await GetRulesAsync(campaign);
        var due = await ListDueAsync(campaign, rules, GetNextRunDay(rules), cancellationToken);
        return (await store.For(campaign).ListUnsentAsync(due, cancellationToken)).Count;
    }

    /// <summary>Returns the reminders of a ticket's holder, oldest first, including one that is planned.</summary>
    public async Task<IReadOnlyList<ExpiryReminder>> ListAsync(
        CertificateInfo ticket,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var history = await store.ListHistoryAsync(ticket, cancellationToken);
        var nextRunDay = GetNextRunDay(rules);
        if (
            await FindAsync(ticket, rules, cancellationToken) is not { } next
            || next.LastDay < nextRunDay
            || !(await ReadSettingsAsync(ticket.Campaign, cancellationToken)).IsEnabled
            || await FindEventAsync(ticket.Campaign, rules, cancellationToken) is null
            || await store.For(ticket.Campaign).ListUnsentAsync([next], cancellationToken) is []
        )
        {
            return history;
        }

        return history.Add(new(ExpiryReminderState.Planned, next.DueDay > nextRunDay ? next.DueDay : nextRunDay));
    }

    public bool CanReview(string mailId) => PassReminderStore.Table.FindKey(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var (campaign, _) = PassReminderStore.ParseKey(PassReminderStore.Table.FindKey(waiting.Mail.Id)!);
        var rules = await GetRulesAsync(campaign);
        var today = EventDays.GetDate(time.GetUtcNow(), rules.Event);
        return await CreateSender(campaign, rules).ReviewAsync(waiting, today, cancellationToken);
    }

    /// <summary>Makes the daily run of each campaign that has not had its latest one. A run can be repeated.</summary>
    internal async Task RunDueAsync(CancellationToken cancellationToken) =>
        await FanOut.ForEachSequentiallyAsync(
            await store.ListLastRunsAsync(cancellationToken),
            last => RunIfDueAsync(last, cancellationToken),
            cancellationToken
        );

    private async Task RunIfDueAsync(PassReminderStore.LastRun last, CancellationToken cancellationToken)
    {
        var campaign = last.Campaign;
        var rules = await GetRulesAsync(campaign);
        var runDay = GetNextRunDay(rules).AddDays(-1);
        if (runDay.DayNumber == last.DayNumber)
        {
            return;
        }

        var now = time.GetUtcNow();
        var today = EventDays.GetDate(now, rules.Event);
        var reminders = store.For(campaign);
        await reminders.SettleAsync(today, cancellationToken);
        var isEnabled = (await reminders.ReadSettingsAsync(cancellationToken)).IsEnabled;
        var due = isEnabled ? await ListDueAsync(campaign, rules, today, cancellationToken) : [];
        await reminders.ReplacePlansAsync(due, cancellationToken);
        await CreateSender(campaign, rules).QueueDueAsync(today, now, cancellationToken);
        await store.SaveLastRunAsync(campaign, runDay, cancellationToken);
    }

    /// <summary>Returns the reminders that are due on a day, including those that have been sent.</summary>
    private async Task<List<DueReminder>> ListDueAsync(
        string campaign,
        EntryRules rules,
        DateOnly day,
        CancellationToken cancellationToken
    )
    {
        if (await FindEventAsync(campaign, rules, cancellationToken) is null)
        {
            return [];
        }

        var now = time.GetUtcNow();
        var expiring = await store.ListExpiringAsync(campaign, rules, now, day, cancellationToken);
        return
        [
            .. (await store.ExceptUsedUpAsync(expiring, rules, cancellationToken))
                .Select(ticket => PassReminderRules.Find(ticket, rules, now))
                .OfType<DueReminder>()
                .Where(reminder => reminder.DueDay <= day && day <= reminder.LastDay),
        ];
    }

    private async Task<DueReminder?> FindAsync(
        CertificateInfo ticket,
        EntryRules rules,
        CancellationToken cancellationToken
    ) =>
        PassReminderRules.Find(ticket, rules, time.GetUtcNow()) is { } reminder
        && (await store.ExceptUsedUpAsync([ticket], rules, cancellationToken)).Any()
            ? reminder
            : null;

    /// <summary>Returns null if no holder of the campaign may be reminded.</summary>
    private async Task<PassReminderStore.OpenEvent?> FindEventAsync(
        string campaign,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var isOff = !organisation.Current.IsEnabled(TallyingProduct.Module);
        return isOff || rules.Event.IsCalledOff || SampleIds.IsSample(campaign)
            ? null
            : await store.FindOpenEventAsync(campaign, cancellationToken);
    }

    private ExpiryReminderSender CreateSender(string campaign, EntryRules rules) =>
        new(store.For(campaign), mails, organisation, "passes/reminder", (key, cancellationToken) =>
            FindNoticeAsync(key, rules, cancellationToken)
        );

    private async Task<ExpiryNotice?> FindNoticeAsync(string key, EntryRules rules, CancellationToken cancellationToken)
    {
        var (campaign, holder) = PassReminderStore.ParseKey(key);
        if (
            await FindEventAsync(campaign, rules, cancellationToken) is not { } openEvent
            || await tickets.FindCurrentAsync(campaign, holder, cancellationToken) is not { } ticket
            || ticket.HolderId != holder
            || await FindAsync(ticket, rules, cancellationToken) is not { } reminder
        )
        {
            return null;
        }

        // No email quotes a name that the desk role typed.
        var printable = await tickets.FindPrintableAsync(campaign, ticket.Id, cancellationToken);
        var preferred = await languages.FindAsync(campaign, ticket.Id, cancellationToken);
        var language = organisation.Current.ChooseLanguage(preferred, openEvent.Language);
        var lastDay = language.FormatLongDate(reminder.LastDay);
        var type = AdmissionTexts.GetTypeName(rules, ticket.Type!);
        return new(
            reminder.LastDay,
            reminder.Address,
            language,
            printable is { IsFromDesk: false } ? ticket.NameOrEmpty : "",
            language.L("{event}: your pass expires on {date}", openEvent.Name, lastDay),
            language.L(
                "Your pass “{type}” ({event}) is valid up to and including {date}.",
                type,
                openEvent.Name,
                lastDay
            )
        );
    }

    private DateOnly GetNextRunDay(EntryRules rules) =>
        ExpiryReminderRules.GetNextRunDay(time.GetUtcNow(), TimeZones.Find(rules.Event.TimeZone));

    private async Task<EntryRules> GetRulesAsync(string campaign) =>
        (await grains.GetEntryRulesGrain(campaign).GetAsync()).GetCurrent();
}
