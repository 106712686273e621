namespace Actors.Tallying;

/// <summary>The result of an attendee's cancellation.</summary>
[GenerateSerializer, Alias("actors.tallying.cancel-ticket-status")]
public enum CancelTicketStatus
{
    Cancelled,

    /// <summary>The ticket is unknown, blocked or replaced, or does not come from a sign-up.</summary>
    NotCancellable,
    CheckedIn,
    EventOver,
}
