namespace Actors.Permits;

/// <summary>Emails the holders of entered or imported permits before their last term ends.</summary>
public sealed class PermitReminders(
    PermitReminderStore store,
    PermitRegister register,
    PermitKindStore kinds,
    MailQueue mails,
    OrganisationProvider organisation,
    WorkCalendar calendar,
    TimeProvider time
) : IMailReviewer
{
    internal static string Cron { get; } = $"0 0 {ExpiryReminderRules.RunHour} * * *";

    private ExpiryReminderSender Sender => new(store, mails, organisation, "permits/reminder", FindNoticeAsync);

    public bool CanReview(string mailId) => PermitReminderStore.Table.FindKey(mailId) is not null;

    public Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken) =>
        Sender.ReviewAsync(waiting, calendar.GetLocalDate(time.GetUtcNow()), cancellationToken);

    /// <summary>Returns the address to remind, or an empty string if the permit gets no reminder.</summary>
    internal static string GetAddress(StoredDossier stored) =>
        stored.WithdrawnAt is null
        && stored.Record.Ends != PermitTerm.NoEnd
        && !ManualPermits.IsSampleKey(stored.Record.Key)
            ? stored.Record.Email ?? ""
            : "";

    internal static DateOnly GetDueDay(Dossier permit) =>
        ExpiryReminderRules.GetDueDay(permit.Starts.GetValueOrDefault(), permit.Ends.GetValueOrDefault());

    internal async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        organisation.Current.IsEnabled(PermitsGrainModule.Product)
        && (await store.ReadSettingsAsync(cancellationToken)).IsEnabled;

    /// <summary>Queues the reminders that are due, and returns their number.</summary>
    internal Task<long> QueueDueAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        Sender.QueueDueAsync(calendar.GetLocalDate(now), now, cancellationToken);

    private async Task<ExpiryNotice?> FindNoticeAsync(string key, CancellationToken cancellationToken)
    {
        var found = await register.FindAsync(key, cancellationToken);
        if (found is not { Record: { Email: { } address, Ends: { } ends } permit })
        {
            return null;
        }

        var language = organisation.Current.ChooseLanguage(permit.Locale);
        var entry = ManualPermits.ToEntry(permit);
        var number = entry.Reference ?? $"{permit.Number}";
        var kind = entry.Kind is null ? null : (await kinds.ListAsync(cancellationToken)).Find(entry.Kind);
        var name = (entry.Purpose ?? kind?.Name) is { } subject ? $"{number} ({subject})" : number;
        var lastDay = language.FormatLongDate(ends);
        return new(
            ends,
            address,
            language,
            $"{entry.FirstName} {entry.LastName}".Trim(),
            language.L("Your permit expires on {date}", lastDay),
            language.L("Your permit {number} is valid up to and including {date}.", name, lastDay)
        )
        {
            Instructions = kind?.ReminderText,
        };
    }
}
