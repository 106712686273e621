namespace Actors.Tallying.Doors;

/// <summary>Requests the ticket email of a walk-in.</summary>
internal sealed class WalkInMailer(HolderStore holders, TicketMailStore mails)
{
    /// <summary>Requests the email, unless one has already been requested for the same address.</summary>
    public async Task RequestAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        if (await holders.FindAsync(campaign, certificate, cancellationToken) is { } holder)
        {
            await mails.RequestAwaitedAsync(
                campaign,
                [holder],
                statesToResend: [],
                attendeeLanguage: null,
                cancellationToken
            );
        }
    }
}
