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
    Guid? SessionId = null,
    Guid? FormId = null,
    string Names = "",
    Guid? FormerSessionId = null,
    string FormerTickets = ""
)
{
    public static string[] SplitNames(string names) => names.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the certificates that a date change moves, or none for a sign-up.</summary>
    public List<Guid> ListFormerTickets() =>
        [.. FormerTickets.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Guid.Parse)];

    public Guid GetForm() => FormId ?? Id;

    /// <summary>Returns a name for each place. That of a nameless place is empty.</summary>
    public List<string> ListNames() => [.. SplitNames(Names).Concat(Enumerable.Repeat("", Places)).Take(Places)];

    public PlaceClaim WithNames(IEnumerable<string> names) =>
        this with
        {
            Names = string.Join('\n', names.Select(name => name.Trim()).Where(name => name.Length > 0)),
        };

    public bool IsConfirmed() => State >= SignUpState.Waiting;

    /// <summary>Of two claims for one name, only the one ahead counts, or each would exclude the other.</summary>
    public bool IsAheadOf(PlaceClaim other) =>
        State == other.State ? QueueNumber < other.QueueNumber : State > other.State;

    public bool NeedsFollowUp() => IsMailDue || State == SignUpState.Issuing;

    /// <summary>Returns when its hold ends, or else its caller is forgotten, or else it is abandoned.</summary>
    public DateTimeOffset GetNextExpiry() =>
        this switch
        {
            { State: SignUpState.Held, DueAt: { } end } => end,
            { Caller.Length: > 0 } => CreatedAt + SignUpLimits.CallerWindow,
            _ => IsConfirmed() ? DateTimeOffset.MaxValue : CreatedAt + SignUpLimits.UnconfirmedLifetime,
        };

    public PlaceClaim MoveTo(SignUpState state, DateTimeOffset? dueAt = null) =>
        this with
        {
            State = state,
            DueAt = dueAt,
            IsMailDue = state is SignUpState.Waiting or SignUpState.Offered,
        };
}
