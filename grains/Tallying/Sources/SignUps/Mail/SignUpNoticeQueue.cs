namespace Actors.Tallying.Sources;

/// <summary>Composes a notice from the campaign's current details, and adds it to the mail queue.</summary>
internal sealed class SignUpNoticeQueue(
    IGrainFactory grains,
    SignUpStore signUps,
    MailQueue queue,
    OrganisationProvider organisations
)
{
    /// <summary>Does nothing if the campaign is archived or being erased.</summary>
    public async Task EnqueueAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        if (await signUps.FindEventAsync(notice.Recipient.Campaign, cancellationToken) is not { IsActive: true } page)
        {
            return;
        }

        var site = page.GetSite(organisations.Current);
        var rules = (await grains.GetEntryRulesGrain(page.Slug).GetAsync()).GetCurrent();
        var writer = new SignUpNoticeWriter(organisations.Current, site, page.Name, rules);
        await queue.EnqueueAsync(writer.Write(notice), cancellationToken);
    }
}
