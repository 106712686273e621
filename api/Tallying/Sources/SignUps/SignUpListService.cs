namespace Actors.Api.Tallying.Sources;

/// <summary>Shows staff who has signed up or is waiting, with their answers.</summary>
internal sealed class SignUpListService(
    IGrainFactory grains,
    SignUpStore store,
    TicketOriginStore origins,
    EntryRulesLookup rulesLookup,
    CampaignActions actions
)
{
    private static readonly Problem s_booked = new(
        "sign_up_booked",
        409,
        Translatable("This person already has tickets. Revoke them in the attendee list.")
    );

    /// <param name="states">The states to return, or none for all.</param>
    public async Task<ListPage<SignUpLine>> ListSignUpsAsync(
        Caller caller,
        string slug,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var page = await store.ListAsync(slug, states, query, cancellationToken);
        await access.RecordReadAsync();
        var rules = await rulesLookup.GetCurrentAsync(slug);
        return new([.. page.Items.Select(signUp => SignUpLine.From(signUp, rules))], page.Total);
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
        return signUp is null ? null : SignUpLine.From(signUp, await rulesLookup.GetCurrentAsync(slug));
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
        actions.RunAsync(caller, slug, Needs.Write | Needs.Exists | Needs.AnyState, async _ =>
        {
            return await grains.GetSignUpGrain(slug).WithdrawAsync(id) ? id : throw new ProblemException(s_booked);
        });
}
