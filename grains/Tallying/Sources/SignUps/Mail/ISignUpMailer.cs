namespace Actors.Tallying.Sources;

/// <summary>Queues the emails of sign-up, ahead of mailings. Every method is durable and idempotent.</summary>
/// <remarks>
/// A path is appended to Public:Url, or else to the address at which staff published the page, and never to a host
/// that a visitor sent. An email that a stranger can cause is dropped silently if its mailbox has had too many.
/// </remarks>
public interface ISignUpMailer
{
    /// <summary>Asks to confirm the address, once for each sign-up and deadline.</summary>
    Task SendConfirmationAsync(
        SignUpRecipient recipient,
        string path,
        DateTimeOffset until,
        DateTimeOffset? heldUntil,
        CancellationToken cancellationToken
    );

    /// <summary>Says that the address has signed up before, at most once in ten minutes.</summary>
    /// <param name="path">The page of the existing sign-up.</param>
    Task SendAlreadySignedUpAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken);

    /// <summary>Says that a confirmed sign-up is on the waiting list, once for each sign-up.</summary>
    /// <param name="path">The page on which the person can leave the list.</param>
    Task SendWaitingAsync(SignUpRecipient recipient, string path, CancellationToken cancellationToken);

    /// <summary>Offers a place, once for each sign-up and deadline.</summary>
    Task SendOfferAsync(
        SignUpRecipient recipient,
        string path,
        DateTimeOffset until,
        CancellationToken cancellationToken
    );

    /// <summary>Sends the tickets of a confirmed sign-up, once for each ticket. They must already exist.</summary>
    Task SendTicketsAsync(
        SignUpRecipient recipient,
        IReadOnlyCollection<Guid> certificates,
        CancellationToken cancellationToken
    );

    /// <summary>Sends an address its valid tickets again, whatever their origin, or nothing if it has none.</summary>
    /// <remarks>It searches the attendee list, so call it outside a grain that others wait for.</remarks>
    Task SendLostTicketsAsync(string campaign, string address, string language, CancellationToken cancellationToken);
}
