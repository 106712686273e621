namespace Actors.Tallying.Privacy;

/// <summary>Warns a campaign's administrators and coordinators by email that retention will anonymise it.</summary>
internal sealed class AnonymisationMailer(
    StaffAccountStore accounts,
    CampaignLifecycleStore lifecycles,
    MailQueue mails,
    MailServerProvider mailServer,
    IOptions<PublicOptions> organisation,
    OrganisationProvider organisations,
    TimeProvider time
) : IMailReviewer
{
    private const string CoordinatorRole = "tallying";
    private const string Topic = "anonymisation";

    /// <summary>A warning is stored after its emails are queued, and this is ample time for that.</summary>
    private static readonly TimeSpan s_storeDelay = TimeSpan.FromMinutes(1);

    /// <summary>Queues the emails, if mail is configured. It is idempotent for a given campaign and day.</summary>
    public async Task SendAsync(CampaignLine campaign, DateTimeOffset anonymiseAt, CancellationToken cancellationToken)
    {
        if (!mailServer.Current.IsSendingEnabled)
        {
            return;
        }

        var day = GetDay(anonymiseAt);
        var offset = 0;
        ListPage<StaffAccount> page;
        do
        {
            page = await accounts.ListAsync(new ListQuery(Offset: offset), cancellationToken);
            foreach (var account in page.Items.Where(candidate => IsRecipient(candidate, campaign.Slug)))
            {
                await mails.EnqueueAsync(CreateMail(account, campaign, day), cancellationToken);
            }

            offset += page.Items.Count;
        } while (page.Items.Count > 0 && offset < page.Total);
    }

    public bool CanReview(string mailId) => mailId.Split(':') is ["staff-notice", .., Topic, _, _];

    /// <summary>
    /// Recalls a warning that has been lifted or postponed, or whose recipient no longer has the campaign. A new date
    /// has its own email.
    /// </summary>
    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var parts = waiting.Mail.Id.Split(':');
        var account = await accounts.FindAsync(string.Join(':', parts[1..^3]), cancellationToken);
        if (account is null || !IsRecipient(account, campaign: parts[^2]))
        {
            return null;
        }

        var day = DateOnly.FromDayNumber(int.Parse(parts[^1], CultureInfo.InvariantCulture));
        var lifecycle = await lifecycles.GetAsync(campaign: parts[^2], cancellationToken);
        var isAnnounced = lifecycle is { Stage: CampaignStage.Open, AnonymiseAt: { } at } && GetDay(at) == day;
        return isAnnounced || time.GetUtcNow() - waiting.QueuedAt < s_storeDelay ? waiting.Mail : null;
    }

    private DateOnly GetDay(DateTimeOffset at) => DateOnly.FromDateTime(organisation.Value.Zone.ToLocalTime(at));

    private bool IsRecipient(StaffAccount account, string campaign) =>
        account.IsActive
        && MailAddresses.IsValid(account.Email)
        && account.Roles.Any(role =>
            role.Role is StaffAccount.AdminRole or CoordinatorRole
            && (role.ExpiresAt is null || role.ExpiresAt > time.GetUtcNow())
            && (role.Campaigns.Count == 0 || role.Campaigns.Contains(campaign, StringComparer.Ordinal))
        );

    private OutgoingMail CreateMail(StaffAccount account, CampaignLine campaign, DateOnly day)
    {
        var language = organisations.Current.GetStaffLanguage();
        List<string> paragraphs =
        [
            language.L("Hello {name},", account.Name),
            language.L(
                "The event “{name}” is unused. On {date}, its attendees will be anonymised for good, except those "
                    + "whose tickets are still valid. You can postpone that in the event’s settings.",
                campaign.Name,
                language.FormatLongDate(day)
            ),
        ];
        if (organisations.Current.PublicUrl is { } url)
        {
            paragraphs.Add($"{url}/console/campaigns/{campaign.Slug}/settings");
        }

        return new OutgoingMail(
            $"{StaffAccount.GetNoticeMailIdPrefix(account.Id)}{Topic}:{campaign.Slug}:{day.DayNumber}",
            [new MailParty(account.Email, account.Name)],
            language.L("The event “{name}” will be anonymised", campaign.Name),
            string.Join("\n\n", paragraphs)
        );
    }
}
