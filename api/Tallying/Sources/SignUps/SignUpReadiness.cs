namespace Actors.Api.Tallying.Sources;

/// <summary>Runs <see cref="SignUpFindings"/> for a campaign that has a published page.</summary>
internal sealed class SignUpReadiness(
    SignUpPageStore signUpPages,
    EventSessionStore sessions,
    SignUpMailHealth mail,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    TimeProvider time
) : IReadinessSource
{
    private const int CheckedSessions = 200;

    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    ) =>
        await signUpPages.FindEventAsync(context.Campaign.Slug, cancellationToken) is { } page
            ? await CheckAsync(
                page,
                context.Forecast.Rules,
                context.Campaign.Capacity,
                context.Language,
                cancellationToken
            )
            : [];

    /// <summary>Checks settings that may not be saved yet.</summary>
    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        SignUpEvent page,
        EntryRules rules,
        int? capacity,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (!page.IsPublic || rules.Event.IsCalledOff)
        {
            return [];
        }

        var isFailing = await mail.IsFailingAsync(page.Slug, cancellationToken);
        var next = await sessions.ListNextAsync(page.Slug, time.GetUtcNow(), CheckedSessions, cancellationToken);
        var findings = new SignUpFindings(language);
        return
        [
            .. findings.CheckDelivery(mailServer.Current, page.GetSite(organisations.Current), isFailing),
            .. findings.CheckSettings(page.Settings, rules, next, capacity),
        ];
    }
}
