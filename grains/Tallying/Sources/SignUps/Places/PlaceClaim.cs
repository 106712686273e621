namespace Actors.Tallying.Sources;

/// <summary>What <see cref="PlaceLedger"/> needs of a sign-up. The schema script describes the columns.</summary>
/// <param name="DueAt">The end of its hold or offer, or of the time in which free places are saved for it.</param>
internal sealed record PlaceClaim(
    Guid Id,
    SignUpState State,
    string? TicketType,
    int Places,
    string Mailbox,
    string Caller,
    DateTimeOffset CreatedAt,
    DateTimeOffset? DueAt = null,
    long QueueNumber = 0,
    bool IsMailDue = false,
    Guid? SessionId = null
)
{
    public bool IsConfirmed() => State >= SignUpState.Waiting;

    /// <summary>A booked sign-up takes none, because its tickets are counted instead.</summary>
    public int CountTakenPlaces() =>
        State is SignUpState.Held or SignUpState.Offered or SignUpState.Issuing ? Places : 0;

    public PlaceClaim MoveTo(SignUpState state, DateTimeOffset? dueAt = null) =>
        this with
        {
            State = state,
            DueAt = dueAt,
            IsMailDue = state is SignUpState.Waiting or SignUpState.Offered,
        };
}
