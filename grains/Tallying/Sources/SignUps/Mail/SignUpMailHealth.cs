namespace Actors.Tallying.Sources;

/// <summary>Finds out whether the emails of a campaign's sign-up fail, which its visitors cannot see.</summary>
public sealed class SignUpMailHealth(MailStore mails, MailThrottle throttle)
{
    /// <summary>Several emails are considered, because a single one can have a mistyped address.</summary>
    private const int SampleSize = 5;

    public async ValueTask<bool> IsFailingAsync(string campaign, CancellationToken cancellationToken) =>
        await throttle.FindPauseAsync(cancellationToken) is not null
        || await mails.AreLatestFailingAsync(SignUpNotice.GetIdPrefix(campaign), SampleSize, cancellationToken);
}
