namespace Actors;

/// <summary>Queues the reminders that are due, and checks each one again when its turn comes.</summary>
/// <param name="mailing">See <see cref="OutgoingMail.Mailing"/>.</param>
/// <param name="findNotice">Returns what to say about the record with a key, or null if it gets no reminder.</param>
public sealed class ExpiryReminderSender(
    ExpiryReminderStore store,
    MailQueue mails,
    OrganisationProvider organisation,
    string mailing,
    Func<string, CancellationToken, Task<ExpiryNotice?>> findNotice
)
{
    /// <summary>Any others follow on the next days.</summary>
    private const int MaxPerRun = 10_000;

    /// <summary>Queues the planned reminders that are due, and returns their number.</summary>
    public async Task<long> QueueDueAsync(DateOnly today, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        if (!settings.IsEnabled)
        {
            return 0;
        }

        var due = await store.ListDueAsync(today, MaxPerRun, cancellationToken);
        return await FanOut.RunAndCountAsync(due, FanOut.DefaultLimit, QueueAsync, cancellationToken);

        async Task<bool> QueueAsync(string key)
        {
            if (await findNotice(key, cancellationToken) is not { } notice)
            {
                return false;
            }

            var mail = mails.Prepare(Compose(key, notice, settings.Instructions)).Single();
            return await store.QueueAsync(key, notice, mail, today, now, cancellationToken);
        }
    }

    /// <summary>Returns a queued reminder with its record's current values, or null if it must not be sent.</summary>
    public async Task<OutgoingMail?> ReviewAsync(
        WaitingMail waiting,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var key = store.Reminders.FindKey(waiting.Mail.Id)!;
        if (await store.FindQueuedAsync(key, waiting.RowId, cancellationToken) is not { } queued)
        {
            return null;
        }

        if (queued.LastDay < today)
        {
            // Do not wait for the module's job, which would take the missing email for a failed one.
            await store.SettleAsync(today, cancellationToken);
            return null;
        }

        var notice = await findNotice(key, cancellationToken);
        if (notice is null || notice.LastDay != queued.LastDay || notice.Address != queued.Address)
        {
            await store.DropAsync(key, waiting.RowId, cancellationToken);
            return null;
        }

        if (queued.DueDay != today)
        {
            await store.SetDayAsync(key, waiting.RowId, today, cancellationToken);
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        return Compose(key, notice, settings.Instructions);
    }

    /// <remarks>The address is unconfirmed, so the email has no code and no link to the record.</remarks>
    private OutgoingMail Compose(string key, ExpiryNotice notice, string? generalInstructions)
    {
        var instructions = notice.Instructions ?? generalInstructions;
        var profile = organisation.Current;
        var language = notice.Language;
        var mail = new MailBuilder(profile, language)
            .AddText(notice.Name.Length > 0 ? language.L("Hello {name},", notice.Name) : language.L("Hello,"))
            .AddNotice(notice.Text)
            .AddText(
                string.IsNullOrEmpty(instructions) ? language.L("To renew it, please contact us.") : instructions,
                string.IsNullOrEmpty(instructions) ? language : profile.DefaultLanguage
            )
            .AddRemark(language.L("If you have already asked to renew it, you can ignore this email."))
            .Build(
                $"{store.Reminders.GetMailIdPrefix(key)}{notice.LastDay:O}",
                MailAddresses.Parse(notice.Address),
                notice.Subject
            );
        return mail with { Mailing = mailing };
    }
}
