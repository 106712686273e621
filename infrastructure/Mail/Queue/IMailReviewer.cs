namespace Actors.Mail;

/// <summary>Keeps one kind of email true while it waits in the queue.</summary>
/// <remarks>
/// An email can wait for days. Before each attempt, the sender therefore has it compared with the records that it is
/// about, so the code that changes those records need not know about the email. Register a reviewer as a singleton in
/// <c>AddSiloServices</c>. An email that reports only a past event needs none.
/// </remarks>
public interface IMailReviewer
{
    /// <summary>Returns whether an email is of this reviewer's kind.</summary>
    /// <param name="mailId">See <see cref="OutgoingMail.Id"/>.</param>
    bool CanReview(string mailId);

    /// <summary>Returns the email as it is true now, or null to recall it.</summary>
    /// <remarks>
    /// The result keeps the email's ID. A recipient that it no longer has gets nothing, and a new one gets it too. A
    /// recalled email leaves no row, so its ID can be queued again. After an exception, the email waits for its next
    /// attempt.
    /// </remarks>
    Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken);
}
