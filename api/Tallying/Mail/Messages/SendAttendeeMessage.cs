namespace Actors.Api.Tallying.Mail;

/// <summary>The request to write to attendees. The email contains no ticket.</summary>
/// <param name="Audience">The attendees to write to, or null for all.</param>
public sealed record SendAttendeeMessage([property: Required] TicketMessage Message, MessageAudience? Audience = null)
{
    /// <exception cref="ProblemException">The text needs a ticket, and the audience has none.</exception>
    internal void EnsureFitsAudience()
    {
        if (
            Audience?.Status == MessageAudience.WaitingStatus
            && Message.Text.Contains(TicketPlaceholders.Link, StringComparison.Ordinal)
        )
        {
            throw ProblemException.ForField(
                "message.text",
                Translatable(
                    "People on the waiting list have no ticket. Remove {placeholder}.",
                    TicketPlaceholders.Link
                )
            );
        }
    }
}
