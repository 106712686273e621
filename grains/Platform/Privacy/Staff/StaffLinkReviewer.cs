namespace Actors.Privacy;

/// <summary>Recalls an invitation or a password reset whose link no longer works.</summary>
internal sealed class StaffLinkReviewer(StaffLinkStore linkStore) : IMailReviewer
{
    public bool CanReview(string mailId) => StaffLink.FindHash(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var account = await linkStore.FindByLinkAsync(StaffLink.FindHash(waiting.Mail.Id)!, cancellationToken);
        return account is null ? null : waiting.Mail;
    }
}
