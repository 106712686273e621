namespace Actors.Tallying.Sources;

/// <summary>Counts a session's places and serves its waiting list, for a <see cref="PlaceLedger"/>.</summary>
/// <param name="session">Null for the one session of an event without sessions.</param>
internal sealed class SessionLedger(PlaceLedger ledger, EventSession? session, EntryRules rules, DateTimeOffset now)
{
    private static readonly PlaceTally s_nothingSaved = new();

    private readonly OfferTimes _offers = OfferTimes.For(session, rules);

    /// <summary>The free places that are kept for waiting parties that need more.</summary>
    private PlaceTally _saved = new();

    public Guid? Id => session?.Id;

    public DateTimeOffset Start => _offers.SessionStart;

    /// <summary>Whether it has neither ended nor been called off.</summary>
    public bool IsUpcoming => !IsCalledOff && !HasEnded;

    public bool HasOffers => IsUpcoming && now < _offers.End;

    private bool IsCalledOff => rules.Event.IsCalledOff || session is { IsCalledOff: true };

    private bool HasEnded { get; } = session is null ? EventHours.IsOver(rules, now) : now >= session.End;

    private bool IsServing => ledger.IsServing && HasOffers;

    private SignUpSettings Settings => ledger.Setup.Settings;

    private ClaimBook Claims => ledger.Book;

    private int? Limit => session is null ? Settings.Limit : session.Places;

    public bool Admits(string? type) => IsUpcoming && SignUpPageRules.IsUsable(type, rules, now, session);

    public int? GetNearestLimit(string? type) => GetLimit(type) ?? Limit;

    public int CountFree(string? type) => CountFree(type, _saved);

    public SignUpPlaces GetPlaces()
    {
        var phase = ledger.Phase switch
        {
            SignUpPhase.Unpublished => SignUpPhase.Unpublished,
            _ when IsCalledOff => SignUpPhase.CalledOff,
            _ when HasEnded => SignUpPhase.EventOver,
            var ofEvent => ofEvent,
        };
        var types = SignUpPageRules.GetOfferedTypes(Settings, rules).Select(type => Count(type.Id));
        return new(phase, Count(type: null), [.. types])
        {
            CanWait = ledger.CanWait(this),
            TicketsWithoutSession = ledger.CountTicketsWithoutSession(Id),
        };
    }

    public void ExpireOffers()
    {
        var latest = _offers.GetLatestDeadline(now);
        foreach (var offer in Claims.List(Id, SignUpState.Offered))
        {
            if (now >= offer.DueAt && IsServing)
            {
                Claims.Delete(offer);
            }
            else if (now >= offer.DueAt || (IsUpcoming && !HasOffers))
            {
                // The page was off or paused, or the session has started, so the party keeps its position.
                Claims.Save(offer.MoveTo(SignUpState.Waiting) with { IsMailDue = false });
            }
            else if (offer.DueAt > latest && IsServing)
            {
                // The session was brought forward. The new deadline is emailed like a new offer.
                Claims.Save(offer.MoveTo(SignUpState.Offered, latest));
            }
        }
    }

    /// <summary>
    /// Offers free places in order. For a party that needs more, they are saved for as long as an offer lasts. They
    /// then go to smaller parties, and the large one keeps its position. So does a party that may have no place now.
    /// </summary>
    public void ServeWaitingList()
    {
        _saved = new();
        if (!IsServing || !(HasAwaitedPlaces() || Claims.HasSavedPlaces(Id)))
        {
            return;
        }

        var deadline = _offers.GetDeadline(Settings, now);
        var queue = Claims.List(Id, SignUpState.Waiting).Where(CanBeServed).OrderBy(claim => claim.QueueNumber);
        foreach (var claim in queue)
        {
            Serve(claim, deadline);
        }
    }

    private void Serve(PlaceClaim claim, DateTimeOffset deadline)
    {
        // The periods of all parties run together, so that several large ones do not add up their delays.
        var hasIdlePlaces = CountFree(claim.TicketType, s_nothingSaved) > 0;
        DateTimeOffset? savedUntil = hasIdlePlaces ? claim.DueAt ?? deadline : null;
        var free = CountFree(claim.TicketType);
        var isItsTurn = claim.Places <= free || (free > 0 && now < savedUntil);
        if (!isItsTurn)
        {
            Claims.Save(claim with { DueAt = savedUntil });
            return;
        }

        var (wanted, refusal) = ledger.AssessCandidate(claim);
        if (refusal is not null)
        {
            Claims.Save(claim with { DueAt = null });
        }
        else if (wanted.Places <= free)
        {
            Claims.Save(wanted.MoveTo(SignUpState.Offered, deadline));
        }
        else
        {
            Claims.Save(claim with { DueAt = savedUntil });
            _saved.Add(claim.TicketType, free);
        }
    }

    /// <summary>Returns false if all that parties wait for is full, which spares a rush the walk through them.</summary>
    private bool HasAwaitedPlaces()
    {
        var fullTypes = Settings.Types.Where(type => CountFree(type.Id) == 0);
        return CountFree(type: null) > 0
            && Sum(SignUpState.Waiting, type: null) > fullTypes.Sum(type => Sum(SignUpState.Waiting, type.Id));
    }

    private bool CanBeServed(PlaceClaim claim) =>
        Admits(claim.TicketType) && !(claim.Places > Limit || claim.Places > GetLimit(claim.TicketType));

    /// <summary>A type that has left the form has no places, so that its waiting list is not served.</summary>
    private int? GetLimit(string? type) =>
        type is null ? Limit : Settings.Types.FirstOrDefault(offered => offered.Id == type, new(type, Limit: 0)).Limit;

    private int CountFree(string? type, PlaceTally saved)
    {
        return Math.Max(0, Math.Min(CountLeft(scope: null), CountLeft(type)));

        int CountLeft(string? scope) =>
            (GetLimit(scope) ?? SignUpLimits.MaxLimit) - CountTaken(scope) - saved.Get(scope);
    }

    private int CountTaken(string? type) =>
        ledger.CountTickets(type, Id) + Sum(SignUpState.Held, type) + Sum(SignUpState.Offered, type);

    private int Sum(SignUpState state, string? type) => Claims.CountPlaces(state, type, Id);

    private PlaceCount Count(string? type)
    {
        int? free = GetNearestLimit(type) is null ? null : CountFree(type);
        var isWithdrawn = IsCalledOff || !SignUpPageRules.IsUsable(type, rules, now, session);
        return new(
            type,
            GetLimit(type),
            ledger.CountTickets(type, Id),
            Sum(SignUpState.Held, type),
            Sum(SignUpState.Offered, type),
            Sum(SignUpState.Waiting, type),
            isWithdrawn ? 0 : free
        );
    }
}
