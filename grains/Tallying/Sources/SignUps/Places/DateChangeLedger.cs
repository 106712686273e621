namespace Actors.Tallying.Sources;

/// <summary>Decides one date change, for a <see cref="PlaceLedger"/> (ADR 161).</summary>
/// <remarks>
/// The party is assessed like a newcomer that has given up its former places. It gets a claim for each ticket type,
/// which takes the new places while the tickets still hold the former ones.
/// </remarks>
/// <param name="owner">The sign-up whose link was used.</param>
internal sealed class DateChangeLedger(PlaceLedger ledger, ChangeDate command, SignUp owner, CertificateSecret secret)
{
    private readonly string _mailbox = SignUpRules.HashMailbox(secret, owner.Email);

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
            var form = new SubmitSignUp(
                claim.Id,
                owner.Name,
                owner.Email,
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
            ledger.Book.Save(claim.MoveTo(SignUpState.Issuing));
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
        return fits ? null : ChangeDateStatus.Full;
    }
}
