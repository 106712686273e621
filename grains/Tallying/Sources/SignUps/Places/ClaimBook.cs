namespace Actors.Tallying.Sources;

/// <summary>An event's claims, indexed so that the cost of a decision does not grow with their number.</summary>
/// <remarks>One ledger after the other changes it. If a ledger's changes are not stored, discard it.</remarks>
internal sealed class ClaimBook
{
    private readonly Dictionary<Guid, PlaceClaim> _claims = [];
    private readonly ClaimIndex<Guid> _byForm = new(claim => claim.GetForm());
    private readonly ClaimIndex<string> _byCaller = new(claim => claim.Caller);
    private readonly ClaimIndex<string> _byMailbox = new(claim => claim.Mailbox);
    private readonly ClaimIndex<SignUpState> _byState = new(claim => claim.State);
    private readonly ClaimIndex<(Guid?, SignUpState, bool HasDeadline)> _bySession = new(claim =>
        (claim.SessionId, claim.State, claim.DueAt is not null)
    );
    private readonly SortedSet<(DateTimeOffset Time, Guid Id)> _expiries = [];
    private readonly Dictionary<SignUpState, PlaceTally> _sessionPlaces = CreateTallies();
    private readonly Dictionary<SignUpState, PlaceTally> _eventPlaces = CreateTallies();

    public ClaimBook(IEnumerable<PlaceClaim> claims)
    {
        foreach (var claim in claims)
        {
            Replace(previous: null, claim);
        }
    }

    public IReadOnlyCollection<PlaceClaim> All => _claims.Values;

    public long LastQueueNumber { get; private set; }

    public PlaceChanges Changes { get; private set; } = new();

    public void ResetChanges() => Changes = new();

    public PlaceClaim? Find(Guid id) => _claims.GetValueOrDefault(id);

    /// <summary>Returns the claims of a form, given its ID or that of one of them.</summary>
    public List<PlaceClaim> ListForm(Guid id) => _byForm.List(Find(id)?.GetForm() ?? id);

    public List<PlaceClaim> ListByCaller(string caller) => _byCaller.List(caller);

    public List<PlaceClaim> ListByMailbox(string mailbox) => _byMailbox.List(mailbox);

    public List<PlaceClaim> List(Guid? session, SignUpState state) =>
        [.. _bySession.List((session, state, true)), .. _bySession.List((session, state, false))];

    public List<PlaceClaim> ListExpired(DateTimeOffset now) =>
        [.. _expiries.TakeWhile(expiry => expiry.Time <= now).Select(expiry => _claims[expiry.Id])];

    public bool HasSavedPlaces(Guid? session) => _bySession.Count((session, SignUpState.Waiting, true)) > 0;

    public int Count(SignUpState state) => _byState.Count(state);

    public int CountPlaces(SignUpState state, string? type, Guid? session) => _sessionPlaces[state].Get(type, session);

    public int CountPlacesInAllSessions(SignUpState state, string? type) => _eventPlaces[state].Get(type);

    public void Save(PlaceClaim claim)
    {
        var previous = Find(claim.Id);
        if (claim != previous)
        {
            Replace(previous, claim is { State: SignUpState.Booked, Caller: "" } ? null : claim);
            Changes.Saved[claim.Id] = claim;
            Changes.Deleted.Remove(claim.Id);
        }
    }

    public void Delete(PlaceClaim claim)
    {
        Replace(Find(claim.Id), next: null);
        Changes.Deleted.Add(claim.Id);
    }

    private static Dictionary<SignUpState, PlaceTally> CreateTallies() =>
        Enum.GetValues<SignUpState>().ToDictionary(state => state, _ => new PlaceTally());

    private void Replace(PlaceClaim? previous, PlaceClaim? next)
    {
        if (previous is not null)
        {
            _claims.Remove(previous.Id);
            _expiries.Remove((previous.GetNextExpiry(), previous.Id));
            AddPlaces(previous, -previous.Places);
        }

        if (next is not null)
        {
            _claims.Add(next.Id, next);
            _expiries.Add((next.GetNextExpiry(), next.Id));
            AddPlaces(next, next.Places);
            LastQueueNumber = Math.Max(LastQueueNumber, next.QueueNumber);
        }

        _byForm.Replace(previous, next);
        _byCaller.Replace(previous, next);
        _byMailbox.Replace(previous, next);
        _byState.Replace(previous, next);
        _bySession.Replace(previous, next);
    }

    private void AddPlaces(PlaceClaim claim, int places)
    {
        _sessionPlaces[claim.State].Add(claim.TicketType, places, claim.SessionId);
        _eventPlaces[claim.State].Add(claim.TicketType, places);
    }
}
