namespace Actors.Tallying.Sources;

/// <summary>Writes a waiting notice again from its sign-ups, or recalls it if none is in its state any more.</summary>
/// <remarks>
/// A sign-up that has moved on needs no replacement from here, because each later state has its own email.
/// </remarks>
internal sealed class SignUpNoticeReviewer(
    SignUpNotices notices,
    SignUpStore signUps,
    MailboxQuotaStore quota,
    IGrainFactory grains,
    TimeProvider time
) : IMailReviewer
{
    /// <remarks>The notice of a call-off reports the past, and its sign-up is gone.</remarks>
    public bool CanReview(string mailId) => SignUpNoticeId.Parse(mailId) is { Kind: not SignUpNoticeKind.CalledOff };

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var id = SignUpNoticeId.Parse(waiting.Mail.Id)!;
        var form = await signUps.ListFormAsync(id.Campaign, id.Form, cancellationToken);
        var concerned = form.Where(signUp => IsAbout(id, signUp)).ToList();
        if (id.Kind is not SignUpNoticeKind.NewLink)
        {
            concerned = await notices.RemoveCalledOffAsync(concerned, cancellationToken);
        }

        if (concerned.Count == 0)
        {
            return null;
        }

        var until =
            id.Kind is SignUpNoticeKind.Offer
                ? concerned[0].ExpiresAt!.Value
                : waiting.QueuedAt + SignUpNotice.DefaultLifetime;
        var notice =
            id.Kind is SignUpNoticeKind.Confirmation
                ? await CreateConfirmationAsync(concerned, waiting.Mail.Id, cancellationToken)
                : await notices.CreateAsync(id.Kind, concerned, until, cancellationToken);
        return await notices.WriteAsync(notice, cancellationToken);
    }

    /// <remarks>An offer whose deadline has changed has a new email.</remarks>
    private static bool IsAbout(SignUpNoticeId id, SignUp signUp) =>
        id.Kind switch
        {
            SignUpNoticeKind.Confirmation => signUp.State < SignUpState.Waiting,
            SignUpNoticeKind.Waiting => signUp.State == SignUpState.Waiting,
            SignUpNoticeKind.Offer => signUp.Id == id.SignUp
                && signUp.State == SignUpState.Offered
                && signUp.ExpiresAt?.ToUnixTimeSeconds() == id.Number,
            _ => signUp.Id == id.SignUp,
        };

    private async Task<SignUpNotice> CreateConfirmationAsync(
        List<SignUp> stored,
        string mailId,
        CancellationToken cancellationToken
    )
    {
        // The end of a hold is stored up to a minute late.
        var now = time.GetUtcNow();
        var form = stored.ConvertAll(signUp => signUp.ExpiresAt > now ? signUp : signUp with { ExpiresAt = null });
        var first = form[0];
        var waitingOnly = form.Exists(signUp => signUp.ExpiresAt is null)
            ? await grains.GetSignUpGrain(first.Campaign).ListWaitingOnlyAsync(first.FormId)
            : [];
        var notice = await notices.CreateConfirmationAsync(form, waitingOnly, cancellationToken);
        return notice with { ResetKey = await quota.FindKeyAsync(first.Email, mailId, cancellationToken) };
    }
}
