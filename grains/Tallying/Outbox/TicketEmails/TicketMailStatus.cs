namespace Actors.Tallying.Outbox;

/// <summary>The status of the latest ticket email to an attendee.</summary>
/// <param name="CertificateId">The UUID of the attendee's certificate.</param>
/// <param name="Error">Why the email failed or, while it is queued, why the last attempt failed.</param>
public sealed record TicketMailStatus(Guid CertificateId, string Name, string Email, MailState State, string? Error)
{
    /// <summary>
    /// The <see cref="Error"/> of an attendee without a valid address. It is stored, so it must not be reworded.
    /// </summary>
    public const string InvalidAddressError = "No valid mail address.";

    /// <summary>
    /// The start of the <see cref="Error"/> of an email that could not be queued. It is stored, so it must not be
    /// reworded.
    /// </summary>
    public const string NotQueuedErrorPrefix = "The email could not be queued";

    /// <summary>Returns the error for display, or null. Errors from the mail server cannot be translated.</summary>
    public LocalizableText? DescribeError() =>
        Error switch
        {
            null => null,
            InvalidAddressError => Translatable("The email address is missing or not valid."),
            _ when Error.StartsWith(NotQueuedErrorPrefix, StringComparison.Ordinal) => Translatable(
                "The email could not be queued. Send it again, and check the log if it still fails."
            ),
            _ => DeliveryErrors.Describe(Error),
        };
}
