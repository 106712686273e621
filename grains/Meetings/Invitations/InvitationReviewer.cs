namespace Actors.Meetings;

/// <summary>Recalls a waiting email about a meeting that is no longer true. See <see cref="EmailRules"/>.</summary>
internal sealed class InvitationReviewer(IGrainFactory grains) : IMailReviewer
{
    public bool CanReview(string mailId) => InvitationSender.FindMeeting(mailId) is not null;

    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        // A cancellation is sent even if the invitation was recalled, because a failed attempt may have delivered that.
        var mail = waiting.Mail;
        if (mail.Calendar is { Method: MailCalendar.Cancel })
        {
            return mail;
        }

        var meeting = grains.GetMeetingGrain(InvitationSender.FindMeeting(mail.Id)!.Value);
        return await meeting.IsEmailCurrentAsync(mail.Id).WaitAsync(cancellationToken) ? mail : null;
    }
}
