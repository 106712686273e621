namespace Actors.Tallying.Sources;

/// <summary>Decides one date change, for a <see cref="PlaceLedger"/>.</summary>
/// <remarks>
/// The party is assessed like a newcomer that has given up its former places. It gets a claim for each ticket type,
/// which takes the new places while the tickets still hold the former ones. Those claims are deleted once the
/// tickets have moved, so a further one, without a person or tickets, keeps counting the places against the network.
/// </remarks>
/// <param name="owner">The sign-up whose link was used.</param>
internal sealed class DateChangeLedger(PlaceLedger ledger, ChangeDate command, SignUp owner, CertificateSecret secret)
{
    private readonly string _mailbox = SignUpRules.HashMailbox(secret, owner.Email);
    private readonly string _caller = CallerRules.HashCaller(secret, command.Caller);

    public static PlaceScope GetScope(ChangeDate command, SignUp owner, CertificateSecret secret) =>
        new()
        {
            Sessions = [command.From, command.To],
            Owners = [new(owner.Id, SignUpRules.HashMailbox(secret, owner.Email))],
        };

    /// <summary>Returns why the change is refused, or null. It changes nothing.</summary>
    public ChangeDateStatus? FindRefusal() => Plan().Refusal;

    /// <summary>Takes the new places, unless an earlier attempt has. Returns the claims to follow up.</summary>
    public (ChangeDateStatus? Refusal, List<PlaceClaim> Claims) Apply()
    {
        var (refusal, added) = Plan();
        foreach (var claim in added)
        {
            Add(claim.MoveTo(SignUpState.Issuing), owner.Name, owner.Email);
        }

        if (added.Count > 0)
        {
            var places = added.Sum(claim => claim.Places);
            ListVacated(places).ForEach(claim => ledger.Book.Save(claim with { Caller = "" }));
            Add(CreateShare(places), name: "", email: "");
        }

        return (refusal, refusal is null ? ListPending() : []);
    }

    private static ChangeDateStatus ToStatus(ConfirmSignUpStatus? refusal) =>
        refusal switch
        {
            ConfirmSignUpStatus.Blocked => ChangeDateStatus.Blocked,
            ConfirmSignUpStatus.LimitReached => ChangeDateStatus.LimitReached,
            ConfirmSignUpStatus.Closed or ConfirmSignUpStatus.Expired => ChangeDateStatus.Unavailable,
            _ => ChangeDateStatus.HasPlace,
        };

    private void Add(PlaceClaim claim, string name, string email)
    {
        var form = new SubmitSignUp(
            claim.Id,
            name,
            email,
            claim.TicketType,
            claim.Places,
            Answers: [],
            Caller: "",
            command.Language
        );
        ledger.Changes.Added[claim.Id] = new(
            form,
            Answers: [],
            Disclosed: [],
            SignUpTickets.GetBooking(secret, claim.Id).Id
        );
        ledger.Book.Save(claim);
    }

    /// <summary>Creates the claim that counts moved places against the caller. It holds no place itself.</summary>
    private PlaceClaim CreateShare(int places) =>
        new(Guid.NewGuid(), SignUpState.Booked, TicketType: null, places, Mailbox: "", _caller, ledger.Now)
        {
            SessionId = command.To,
            FormerSessionId = command.From,
        };

    /// <summary>
    /// Returns the caller's recent bookings of the former session, up to the places that leave it. They stop counting,
    /// so that a place counts once however often it is moved.
    /// </summary>
    private List<PlaceClaim> ListVacated(int places)
    {
        List<PlaceClaim> vacated = [];
        var booked = ledger
            .Book.ListByCaller(_caller)
            .Where(claim => claim.State == SignUpState.Booked && claim.SessionId == command.From)
            .OrderByDescending(claim => claim.Mailbox == _mailbox)
            .ThenByDescending(claim => claim.Places);
        foreach (var claim in booked)
        {
            if (claim.Places <= places)
            {
                vacated.Add(claim);
                places -= claim.Places;
            }
        }

        return vacated;
    }

    private bool IsWithinShare(List<PlaceClaim> claims, SessionLedger session)
    {
        var places = claims.Sum(claim => claim.Places);

        // A party that is too large for one form counts as several, of which the last must still be allowed.
        var inLastForm = Math.Min(places, ledger.Setup.Settings.MaxPlaces);
        List<PlaceClaim> recent =
        [
            .. ledger.Book.ListByCaller(_caller).Except(ListVacated(places)),
            CreateShare(places - inLastForm),
        ];
        return claims.TrueForAll(claim => CallerRules.MayTake(recent, inLastForm, claim.TicketType, session));
    }

    private List<PlaceClaim> ListPending() =>
        ledger
            .Book.ListByMailbox(_mailbox)
            .FindAll(claim => claim.ListFormerTickets().Exists(command.Certificates.Contains));

    private (ChangeDateStatus? Refusal, List<PlaceClaim> Added) Plan()
    {
        var party = ledger
            .ListTickets(_mailbox)
            .Where(ticket => ticket.IsFromSignUp && command.Certificates.Contains(ticket.Certificate ?? Guid.Empty))
            .ToList();
        var pending = ListPending();
        if (party.Count != command.Certificates.Length || pending.Exists(claim => claim.SessionId != command.To))
        {
            return (ChangeDateStatus.NotChangeable, []);
        }

        // A repeat finds the tickets moved, or on their way.
        var underWay = pending.SelectMany(claim => claim.ListFormerTickets()).ToHashSet();
        party.RemoveAll(ticket => ticket.SessionId == command.To || underWay.Contains(ticket.Certificate!.Value));
        if (party.Count == 0)
        {
            return (null, []);
        }

        if (
            party.Exists(ticket => ticket.SessionId != command.From)
            || ledger.FindSession(command.From) is not { IsUpcoming: true }
        )
        {
            return (ChangeDateStatus.NotChangeable, []);
        }

        var claims = CreateClaims(party);
        return Assess(claims) is { } refusal ? (refusal, []) : (null, claims);
    }

    private List<PlaceClaim> CreateClaims(List<OwnedPlace> party)
    {
        List<PlaceClaim> claims = [];
        foreach (var ofType in party.GroupBy(ticket => ticket.TicketType))
        {
            var claim = new PlaceClaim(
                Guid.NewGuid(),
                SignUpState.Unconfirmed,
                ofType.Key,
                ofType.Count(),
                _mailbox,
                Caller: "",
                ledger.Now
            )
            {
                SessionId = command.To,
                FormId = claims.FirstOrDefault()?.Id,
                FormerSessionId = command.From,
                FormerTickets = string.Join(' ', ofType.Select(ticket => ticket.Certificate)),
            };
            claims.Add(claim.WithNames(ofType.Select(ticket => ticket.Name)));
        }

        return claims;
    }

    private ChangeDateStatus? Assess(List<PlaceClaim> claims)
    {
        if (ledger.Phase != SignUpPhase.Open)
        {
            return ChangeDateStatus.Closed;
        }

        foreach (var (index, claim) in claims.Index())
        {
            var (wanted, refusal) = ledger.Assess(claim, accepted: claims[..index]);
            if (refusal is not null || wanted.Places < claim.Places)
            {
                return ToStatus(refusal);
            }
        }

        // What is free for a newcomer excludes the places that are offered to the waiting list, or saved for it.
        var session = ledger.FindSession(command.To)!;
        var fits =
            claims.Sum(claim => claim.Places) <= session.CountFree(type: null)
            && claims.TrueForAll(claim => claim.Places <= session.CountFree(claim.TicketType));
        if (!fits)
        {
            return ChangeDateStatus.Full;
        }

        return IsWithinShare(claims, session) ? null : ChangeDateStatus.ShareReached;
    }
}
