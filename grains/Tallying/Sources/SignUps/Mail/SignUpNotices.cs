namespace Actors.Tallying.Sources;

/// <summary>Gathers the facts of a <see cref="SignUpNotice"/>, when it is queued and again when it is sent.</summary>
/// <remarks>
/// A path is appended to Public:Url, or else to the address at which staff published the page, and never to a host
/// that a visitor sent.
/// </remarks>
internal sealed class SignUpNotices(
    EntryRulesCache rules,
    CertificateSecrets secrets,
    EventSessionStore sessions,
    SignUpStore signUps,
    SignUpPageStore signUpPages,
    OrganisationProvider organisations
)
{
    /// <summary>Returns the sign-ups whose session and event have not been called off.</summary>
    public async Task<List<SignUp>> RemoveCalledOffAsync(List<SignUp> form, CancellationToken cancellationToken)
    {
        if (form is not [{ Campaign: var campaign }, ..])
        {
            return [];
        }

        if ((await rules.GetAsync(campaign)).GetCurrent().Event.IsCalledOff)
        {
            return [];
        }

        var found = await sessions.FindManyAsync(campaign, form.Select(signUp => signUp.SessionId), cancellationToken);
        return form.FindAll(signUp =>
            signUp.SessionId is not { } id || found.GetValueOrDefault(id) is { IsCalledOff: false }
        );
    }

    /// <param name="waitingOnly">The result of <see cref="PlaceLedger.ListWaitingOnly"/>.</param>
    public async Task<SignUpNotice> CreateConfirmationAsync(
        List<SignUp> form,
        IReadOnlyCollection<Guid> waitingOnly,
        CancellationToken cancellationToken
    )
    {
        var until = form[0].CreatedAt + SignUpLimits.UnconfirmedLifetime;
        var notice = await CreateAsync(SignUpNoticeKind.Confirmation, form, until, cancellationToken);
        var withoutHold = form.Where(signUp => signUp.ExpiresAt is null)
            .ToLookup(signUp => waitingOnly.Contains(signUp.Id), signUp => signUp.SessionId);
        return notice with
        {
            HeldUntil = form.Min(signUp => signUp.ExpiresAt),
            Unreserved = [.. withoutHold[false]],
            WaitingOnly = [.. withoutHold[true]],
        };
    }

    public async Task<SignUpNotice> CreateAsync(
        SignUpNoticeKind kind,
        List<SignUp> form,
        DateTimeOffset until,
        CancellationToken cancellationToken
    )
    {
        var first = form[0];
        var campaign = first.Campaign;
        var found = await sessions.FindManyAsync(campaign, form.Select(signUp => signUp.SessionId), cancellationToken);

        // The form's link works for as long as any of its sessions is left.
        var linked = kind == SignUpNoticeKind.Offer ? first.Id : first.FormId;
        var generation = await signUps.GetLinkGenerationAsync(first.Id, cancellationToken);
        var path = await secrets.FindAsync(campaign) is { } secret
            ? SignUpLinks.GetPath(campaign, secret, linked, generation)
            : "";
        return new(kind, new(campaign, first.Id, first.Email, first.Language ?? ""), path, until)
        {
            Form = first.FormId,
            Sessions = [.. found.Values.OrderBy(session => session.Start)],
            Type = first.Type,
            Places = form.Max(signUp => signUp.Places),
        };
    }

    /// <summary>Returns the notice's email, or null if the campaign is archived or being erased.</summary>
    public async Task<OutgoingMail?> WriteAsync(SignUpNotice notice, CancellationToken cancellationToken)
    {
        var page = await signUpPages.FindEventAsync(notice.Recipient.Campaign, cancellationToken);
        if (page is not { IsActive: true })
        {
            return null;
        }

        var site = page.GetSite(organisations.Current);
        var current = (await rules.GetAsync(page.Slug)).GetCurrent();
        return new SignUpNoticeWriter(organisations.Current, site, page.Name, current).Write(notice);
    }
}
