namespace Actors.Permits;

/// <summary>Emails each instructor the alerts that they have to do, once a day.</summary>
/// <remarks>
/// The queued email names no dossier. Its list is written when it is sent, so it is true then, and an erasure has no
/// copy to remove.
/// </remarks>
public sealed class InstructorMails(
    InstructorMailSettings settings,
    AlertStore alerts,
    MailQueue queue,
    MailStore mails,
    SignalBus signals,
    DossierLinkProvider linkProvider,
    SourceGaps gaps,
    OrganisationProvider organisation,
    WorkCalendar calendar,
    TimeProvider time
) : IMailReviewer
{
    /// <summary>Before work begins, and after the default time of the nightly alert check.</summary>
    internal const string Cron = "0 0 7 * * *";

    /// <summary>More than a morning's work. The console lists the others.</summary>
    internal const int MaxListedAlerts = 25;

    private const string IdPrefix = "permit-instructor-";

    public bool CanReview(string mailId) => mailId.StartsWith(IdPrefix, StringComparison.Ordinal);

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var address = waiting.Mail.To[0].Address;

        // An email of an earlier day would arrive together with today's.
        if (
            waiting.Mail.Id != GetId(address, now)
            || !InstructorMailAudience.MayEmail(address, await settings.ReadDomainsAsync(cancellationToken))
            || !await IsEnabledAsync(cancellationToken)
        )
        {
            return null;
        }

        var toDo = await alerts.SearchAsync(
            new(Open: true, Handled: false, Snoozed: false, Instructor: address),
            new(Sort: AlertStore.WaitingSort, Limit: MaxListedAlerts),
            now,
            cancellationToken
        );
        var links = await linkProvider.GetAsync(cancellationToken);
        return toDo.Total == 0 ? null : Compose(address, toDo, links, await gaps.FindAsync(cancellationToken), now);
    }

    internal async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        organisation.Current.IsEnabled(PermitsGrainModule.Product) && await settings.IsEnabledAsync(cancellationToken);

    /// <summary>Queues today's email for the instructors who have not had it.</summary>
    internal async Task<JobResult> QueueAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (!await IsEnabledAsync(cancellationToken))
        {
            return new(Done: 0, RunNote.InstructorMailsOff);
        }

        var audience = await settings.FindAudienceAsync(now, cancellationToken);
        var queued = await FanOut.RunAndCountAsync(
            audience.ListRecipients(),
            FanOut.DefaultLimit,
            QueueForAsync,
            cancellationToken
        );
        signals.Publish(MailQueue.SignalName);
        return new(queued, audience.ListOutsiders().Count > 0 ? RunNote.InstructorsOutsideDomains : null);

        async Task<bool> QueueForAsync(string address)
        {
            var text = organisation.Current.GetStaffLanguage().L("Your alerts");
            var mail = new OutgoingMail(GetId(address, now), [new(address, Name: null)], text, text)
            {
                Mailing = "permits/instructors",
            };
            return await mails.EnqueueAsync(queue.Prepare(mail).Single(), now, cancellationToken);
        }
    }

    private string GetId(string address, DateTimeOffset now) =>
        $"{IdPrefix}{calendar.GetLocalDate(now):O}-{TextHash.ToHex(address)}";

    /// <remarks>It has neither names nor comments, because a mailbox is beyond the reach of an erasure.</remarks>
    private OutgoingMail Compose(
        string address,
        ListPage<PermitAlert> toDo,
        DossierLinks links,
        DataGap? gap,
        DateTimeOffset now
    )
    {
        var profile = organisation.Current;
        var language = profile.GetStaffLanguage();
        var title = language.N("{count} alert to handle", "{count} alerts to handle", toDo.Total);
        var day = language.FormatLongDate(calendar.GetLocalDate(now));
        var mail = new MailBuilder(profile, language)
            .SetBanner(language.L("Your alerts"), title, day)
            .AddToPlainText($"{title}\n{day}")
            .AddText(language.L("These dossiers need your attention. Each is shown with how long it has waited."));
        if (gap is not null)
        {
            mail.AddNotice(gap.DescribeForAlerts(language));
        }

        foreach (var cause in toDo.Items.GroupBy(alert => alert.Code))
        {
            mail.AddList(AlertTexts.GetTitle(cause.Key, language), [.. cause.Select(ToLink)]);
        }

        var unlisted = toDo.Total - toDo.Items.Count;
        if (unlisted > 0)
        {
            mail.AddNotice(
                language.N(
                    "{count} more recent alert is not listed.",
                    "{count} more recent alerts are not listed.",
                    unlisted
                )
            );
        }

        if (profile.PublicUrl is { } site)
        {
            mail.AddButton(
                new(language.L("View my alerts"), $"{site}/console/permits/alerts?status=unhandled&mine=true")
            );
        }

        return mail.AddFootnote(
                language.L(
                    "You get this email as an instructor of these dossiers. It leaves out handled and snoozed alerts."
                )
            )
            .Build(GetId(address, now), new(address, Name: null), title);

        MailLink ToLink(PermitAlert alert)
        {
            var age = AlertTexts.DescribeAge(now - (alert.WaitingSince ?? alert.OpenedAt), language);
            return new($"{alert.Key} · {age}", links.GetUrl(alert.Key));
        }
    }
}
