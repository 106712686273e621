namespace Actors.Tallying.Sources;

/// <summary>Creates the tickets and emails that follow from a sign-up's stored state. It is idempotent.</summary>
internal sealed class SignUpFollowUps(
    SignUpStore signUps,
    PlaceStore places,
    SignUpTickets tickets,
    SignUpMailer mailer,
    CertificateSecrets secrets
)
{
    /// <summary>Answers a form by email. Only that email says whether the address has signed up before.</summary>
    public async Task AnswerFormAsync(
        string campaign,
        Guid id,
        CertificateSecret secret,
        CancellationToken cancellationToken
    )
    {
        if (await places.FindForAddressAsync(campaign, id, cancellationToken) is not { } signUp)
        {
            return;
        }

        var path = SignUpLinks.GetPath(campaign, secret, signUp.Id);
        if (signUp.Id != id)
        {
            await mailer.SendAlreadySignedUpAsync(ToRecipient(signUp), path, cancellationToken);
        }
        else if (signUp.State < SignUpState.Waiting)
        {
            var until = signUp.CreatedAt + SignUpLimits.UnconfirmedLifetime;
            await mailer.SendConfirmationAsync(ToRecipient(signUp), path, until, signUp.ExpiresAt, cancellationToken);
        }
    }

    /// <summary>Returns the state that was followed up, or null if the sign-up no longer exists.</summary>
    public async Task<SignUpState?> RunAsync(string campaign, Guid id, CancellationToken cancellationToken)
    {
        var signUp = await signUps.FindAsync(campaign, id, cancellationToken);
        if (signUp is null || await secrets.FindAsync(campaign) is not { } secret)
        {
            return null;
        }

        var path = SignUpLinks.GetPath(campaign, secret, id);
        switch (signUp)
        {
            case { State: SignUpState.Waiting }:
                await mailer.SendWaitingAsync(ToRecipient(signUp), path, cancellationToken);
                break;
            case { State: SignUpState.Offered, ExpiresAt: { } until }:
                await mailer.SendOfferAsync(ToRecipient(signUp), path, until, cancellationToken);
                break;
            case { State: SignUpState.Issuing }:
                var certificates = await tickets.IssueAsync(signUp, secret, cancellationToken);
                await mailer.SendTicketsAsync(ToRecipient(signUp), certificates, cancellationToken);
                break;
        }

        return signUp.State;
    }

    public Task ResendTicketsAsync(
        string campaign,
        string email,
        string? language,
        CancellationToken cancellationToken
    ) => mailer.SendLostTicketsAsync(campaign, email, language ?? "", cancellationToken);

    private static SignUpRecipient ToRecipient(SignUp signUp) =>
        new(signUp.Campaign, signUp.Id, signUp.Email, signUp.Language ?? "");
}
