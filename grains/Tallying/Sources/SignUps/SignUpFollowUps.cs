namespace Actors.Tallying.Sources;

/// <summary>Creates the tickets and emails that follow from a form's stored state. It is idempotent.</summary>
internal sealed class SignUpFollowUps(SignUpTickets tickets, SignUpMailer mailer)
{
    /// <summary>Answers a form by email, in the same way whether or not its address has signed up before.</summary>
    public async Task AskToConfirmAsync(
        IEnumerable<SignUp> form,
        List<Guid> waitingOnly,
        CancellationToken cancellationToken
    )
    {
        if (form.Where(signUp => signUp.State < SignUpState.Waiting).ToList() is { Count: > 0 } unconfirmed)
        {
            await mailer.SendConfirmationAsync(unconfirmed, waitingOnly, cancellationToken);
        }
    }

    /// <summary>Follows up sign-ups of one form. Returns those that a call-off has left without tickets.</summary>
    public async Task<List<SignUp>> RunAsync(List<SignUp> form, CancellationToken cancellationToken)
    {
        List<Guid> certificates = [];
        List<SignUp> calledOff = [];
        foreach (var signUp in form.Where(signUp => signUp.State == SignUpState.Issuing))
        {
            if (await tickets.IssueAsync(signUp, cancellationToken) is { } issued)
            {
                certificates.AddRange(issued);
            }
            else
            {
                await mailer.SendCalledOffAsync(signUp, cancellationToken);
                calledOff.Add(signUp);
            }
        }

        if (certificates.Count > 0)
        {
            await mailer.SendTicketsAsync(form[0], certificates, cancellationToken);
        }

        if (form.FindAll(signUp => signUp.State == SignUpState.Waiting) is { Count: > 0 } waiting)
        {
            await mailer.SendWaitingAsync(waiting, cancellationToken);
        }

        foreach (var offer in form.Where(signUp => signUp.State == SignUpState.Offered))
        {
            await mailer.SendOfferAsync(offer, cancellationToken);
        }

        return calledOff;
    }

    public Task SendNewLinkAsync(string campaign, Guid replacement, CancellationToken cancellationToken) =>
        mailer.SendNewLinkAsync(campaign, [replacement], isRepeat: false, cancellationToken);

    public Task ResendTicketsAsync(
        string campaign,
        string email,
        string? language,
        CancellationToken cancellationToken
    ) => mailer.ResendTicketsAsync(campaign, email, language ?? "", cancellationToken);
}
