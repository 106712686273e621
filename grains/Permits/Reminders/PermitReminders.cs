namespace Actors.Permits;

/// <summary>Emails the holders of entered or imported permits before their last term ends.</summary>
public sealed class PermitReminders(
    PermitReminderStore store,
    PermitRegister register,
    MailQueue mails,
    OrganisationProvider organisation,
    WorkCalendar calendar,
    TimeProvider time
) : IMailReviewer
{
    /// <summary>Reminders go out once a day, which leaves time to undo a wrong import.</summary>
    internal const string Cron = "0 0 9 * * *";

    /// <summary>Any others follow on the next days.</summary>
    private const int MaxPerRun = 10_000;

    public static DateOnly GetNextRunDay(DateTimeOffset now, WorkCalendar calendar) =>
        calendar.GetLocalDate(ScheduleTimes.GetNext(Cron, now, calendar.Zone) ?? now);

    public bool CanReview(string mailId) => PermitMailIds.FindReminder(mailId) is not null;

    /// <summary>Writes a waiting reminder again from its permit, or recalls it if it has been dropped.</summary>
    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var key = PermitMailIds.FindReminder(waiting.Mail.Id)!;
        if (
            !await store.IsQueuedAsync(key, waiting.RowId, cancellationToken)
            || await register.FindAsync(key, cancellationToken) is not { Record: { Email: { } address } permit }
        )
        {
            return null;
        }

        var today = calendar.GetLocalDate(time.GetUtcNow());
        if (permit.Ends < today)
        {
            // Do not wait for the hourly job, which would take the missing email for a failed one.
            await store.SettleAsync(today, cancellationToken);
            return null;
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        return Compose(permit, address, settings.Instructions);
    }

    /// <summary>Returns the address to remind, or an empty string if the permit gets no reminder.</summary>
    internal static string GetAddress(StoredDossier stored) =>
        stored.WithdrawnAt is null && !ManualPermits.IsSampleKey(stored.Record.Key) ? stored.Record.Email ?? "" : "";

    /// <summary>Returns when the reminder is due. For a short term, that is halfway through it.</summary>
    internal static DateOnly GetDueDay(Dossier permit)
    {
        var ends = permit.Ends.GetValueOrDefault();
        var length = ends.DayNumber - permit.Starts.GetValueOrDefault().DayNumber;
        return ends.AddDays(-Math.Clamp(length / 2, 0, PermitRegister.ExpiringDays));
    }

    internal async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        organisation.Current.IsEnabled(PermitsGrainModule.Product)
        && (await store.ReadSettingsAsync(cancellationToken)).IsEnabled;

    /// <summary>Queues the reminders that are due, and returns their number.</summary>
    internal async Task<long> QueueDueAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        if (!settings.IsEnabled)
        {
            return 0;
        }

        var today = calendar.GetLocalDate(now);
        var due = await store.ListDueAsync(today, MaxPerRun, cancellationToken);
        return await FanOut.RunAndCountAsync(due, FanOut.DefaultLimit, QueueAsync, cancellationToken);

        async Task<bool> QueueAsync(string key)
        {
            if (await register.FindAsync(key, cancellationToken) is not { Record: { Email: { } address } permit })
            {
                return false;
            }

            var mail = mails.Prepare(Compose(permit, address, settings.Instructions)).Single();
            return await store.QueueAsync(permit, mail, today, now, cancellationToken);
        }
    }

    /// <remarks>The address is unconfirmed, so the email has nothing that opens the public check.</remarks>
    private OutgoingMail Compose(Dossier permit, string address, string? instructions)
    {
        var profile = organisation.Current;
        var language = profile.ChooseLanguage(permit.Locale);
        var entry = ManualPermits.ToEntry(permit);
        var number = entry.Reference ?? $"{permit.Number}";
        var name = entry.Purpose is null ? number : $"{number} ({entry.Purpose})";
        var lastDay = language.FormatLongDate(entry.Ends);
        var mail = new MailBuilder(profile, language)
            .AddText(language.L("Hello {name},", $"{entry.FirstName} {entry.LastName}".Trim()))
            .AddNotice(language.L("Your permit {number} is valid up to and including {date}.", name, lastDay))
            .AddText(
                string.IsNullOrEmpty(instructions) ? language.L("To renew it, please contact us.") : instructions,
                string.IsNullOrEmpty(instructions) ? language : profile.DefaultLanguage
            )
            .AddRemark(language.L("If you have already asked to renew it, you can ignore this email."))
            .Build(
                PermitMailIds.ForReminder(permit.Key, entry.Ends),
                MailAddresses.Parse(address),
                language.L("Your permit expires on {date}", lastDay)
            );
        return mail with { Mailing = "permits/reminder" };
    }
}
