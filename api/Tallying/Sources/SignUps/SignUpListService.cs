namespace Actors.Api.Tallying.Sources;

/// <summary>Shows staff who has signed up or is waiting, with their answers.</summary>
internal sealed class SignUpListService(
    IGrainFactory grains,
    SignUpStore store,
    EventSessionStore sessions,
    TicketOriginStore origins,
    EntryRulesLookup rulesLookup,
    AttendeeMessageStore messages,
    CampaignActions actions,
    TimeProvider time
)
{
    private static readonly Problem s_booked = new(
        "sign_up_booked",
        409,
        Translatable("This person already has tickets. Revoke them in the attendee list.")
    );

    private static readonly Problem s_notWaiting = new(
        "sign_up_not_waiting",
        409,
        Translatable("This person is no longer on the waiting list.")
    );

    private static readonly Problem s_unavailable = new(
        "sign_up_unavailable",
        409,
        Translatable("No place can be given, because sign-up is paused or no longer offers this date or ticket type.")
    );
    private static readonly Problem s_blocked = new(
        "sign_up_unavailable",
        409,
        Translatable("This address has a blocked ticket. Unblock or revoke it first.")
    );

    private static readonly Problem s_hasPlace = new(
        "sign_up_unavailable",
        409,
        Translatable("This person already has this place. You can remove them from the waiting list.")
    );

    /// <param name="sessionId">The session, or null for all.</param>
    /// <param name="states">The states to return, or none for all.</param>
    public async Task<ListPage<SignUpLine>> ListSignUpsAsync(
        Caller caller,
        string slug,
        Guid? sessionId,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await store.ListAsync(slug, sessionId, states, query, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ListSignUps);
        return new([.. await ToLinesAsync(slug, page.Items, cancellationToken)], page.Total);
    }

    /// <summary>Returns whether a place is held, offered or waited for, in any session.</summary>
    public async Task<bool> HasOpenSignUpsAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        SignUpState[] open = [SignUpState.Held, SignUpState.Offered, SignUpState.Waiting];
        return (await store.ListAsync(slug, open, new ListQuery(Limit: 1), cancellationToken)).Total > 0;
    }

    /// <summary>Counts the sign-ups that wait for a place or have an offer, for what is still to take place.</summary>
    public async Task<int> CountWaitingAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var rules = await rulesLookup.GetCurrentAsync(slug);
        return rules.Event.IsCalledOff || EventHours.IsOver(rules, time.GetUtcNow())
            ? 0
            : (await messages.ListWaitingAsync(slug, session: null, type: null, cancellationToken)).Count;
    }

    /// <summary>Returns the sign-up of an attendee's booking, or null. Reading the attendee is audited.</summary>
    public async Task<SignUpLine?> FindByBookingAsync(
        Caller caller,
        string slug,
        Guid booking,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var signUp = await store.FindByBookingAsync(slug, booking, cancellationToken);
        return signUp is null ? null : (await ToLinesAsync(slug, [signUp], cancellationToken)).Single();
    }

    public async Task<bool> IsSelfCancelledAsync(
        Caller caller,
        CertificateInfo ticket,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, ticket.Campaign, Needs.Read);
        return ticket.Revoked && await origins.IsSelfCancelledAsync(ticket.Id, cancellationToken);
    }

    /// <summary>Deletes a sign-up that has no tickets, if it exists.</summary>
    public Task RemoveSignUpAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.RemoveSignUp, slug, Needs.Write | Needs.Exists | Needs.AnyState, async _ =>
        {
            return await grains.GetSignUpGrain(slug).WithdrawAsync(id) ? id : throw new ProblemException(s_booked);
        });

    /// <summary>Books a waiting party out of turn, even beyond the limit. A repeat changes nothing.</summary>
    public Task GivePlaceAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(caller, TallyAudit.GivePlace, slug, Needs.Write | Needs.Exists | Needs.Open, async _ =>
            await grains.GetSignUpGrain(slug).GivePlaceAsync(id) switch
            {
                ConfirmSignUpStatus.Booked => id,
                ConfirmSignUpStatus.Expired => throw new ProblemException(s_notWaiting),
                ConfirmSignUpStatus.Blocked => throw new ProblemException(s_blocked),
                ConfirmSignUpStatus.HasTicket or ConfirmSignUpStatus.AlreadySignedUp => throw new ProblemException(
                    s_hasPlace
                ),
                _ => throw new ProblemException(s_unavailable),
            }
        );

    private async Task<IEnumerable<SignUpLine>> ToLinesAsync(
        string slug,
        IReadOnlyList<SignUp> signUps,
        CancellationToken cancellationToken
    )
    {
        var rules = await rulesLookup.GetCurrentAsync(slug);
        var found = await sessions.FindManyAsync(slug, signUps.Select(signUp => signUp.SessionId), cancellationToken);
        return signUps.Select(signUp =>
            SignUpLine.From(signUp, found.GetValueOrDefault(signUp.SessionId ?? Guid.Empty), rules)
        );
    }
}
