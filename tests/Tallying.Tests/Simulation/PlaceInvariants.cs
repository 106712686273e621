using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Checks who has, is offered and waits for the places of each session.</summary>
internal sealed class PlaceInvariants(FairWorld world)
{
    private const string Counts = "views: the figures of a session count its tickets and sign-ups";

    /// <summary>Set by a step in which staff overbook on purpose, or were warned. The next check resets it.</summary>
    public bool MayOverbook { get; set; }

    private FairViews Views => world.Views;

    public void Check(Step? step, Dictionary<string, string> facts)
    {
        foreach (var session in Views.Sessions)
        {
            CheckCounts(session);
            CheckOverbooking(session, step);
            CheckIdlePlaces(session);
            facts[$"session {world.GetSessionName(session.Id)}"] = $"{session with { Id = "" }}";
        }

        if (step is not Restore)
        {
            CheckQueue(step);
        }

        foreach (var offer in Views.SignUps.Where(signUp => signUp is { State: "offered", Places: 1 }))
        {
            // A person who has a ticket can still wait for a companion's place, under their own name. A block on a
            // ticket that came from staff concerns only its own name (OwnerRules).
            var mayBeForCompanion = world.WithCompanion.Contains((offer.Owner, offer.SessionId));
            var hasTicket = Views.LiveTickets.Any(ticket =>
                ticket.Owner == offer.Owner
                && ticket.Name == offer.Line.Text("name")
                && (ticket.SessionId == offer.SessionId || (ticket.IsBlocked && IsUpcoming(ticket.SessionId)))
            );
            var isNew = !world.Before.SignUps.Exists(earlier => earlier.Id == offer.Id && earlier.State is "offered");
            world.CheckSeparately(() =>
                Invariant.Holds(
                    "check-in: a place is offered only to a person who can accept it",
                    !hasTicket || mayBeForCompanion || !isNew,
                    $"{offer}"
                )
            );
        }

        foreach (var booked in Views.SignUps.Where(signUp => signUp.State is "booked"))
        {
            var tickets = Views.LiveTickets.Where(ticket => ticket.BookingId == booked.Line.Text("bookingId"));
            Invariant.Holds(
                "views: a sign-up is listed under a session for which it has a ticket",
                tickets.Any(ticket => ticket.SessionId == booked.SessionId),
                $"{booked}\n{string.Join('\n', tickets)}"
            );
        }

        foreach (var own in Views.SignUps.GroupBy(signUp => signUp.Owner))
        {
            facts[$"{own.Key}: sign-ups"] = string.Join(
                ", ",
                own.Select(signUp => $"{world.GetSessionName(signUp.SessionId)} {signUp.State} {signUp.Places}")
                    .Order(StringComparer.Ordinal)
            );
        }

        MayOverbook = false;
    }

    /// <summary>An offer passes over a party that is blocked or already has its tickets.</summary>
    private bool CannotAccept(SignUpView signUp)
    {
        var own = Views.LiveTickets.Where(ticket => ticket.Owner == signUp.Owner).ToList();
        var inSession = own.FindAll(ticket => ticket.SessionId == signUp.SessionId);
        var hasItsTickets =
            inSession.Count >= signUp.Places && inSession.Exists(ticket => ticket.Name == signUp.Line.Text("name"));
        return hasItsTickets || own.Exists(ticket => ticket.IsBlocked);
    }

    private bool IsUpcoming(string session) => world.Now < Views.FindSession(session)?.Times.From;

    private int Sum(SessionView session, params string[] states) =>
        Views
            .SignUps.Where(signUp => signUp.SessionId == session.Id && states.Contains(signUp.State))
            .Sum(signUp => signUp.Places);

    private void CheckCounts(SessionView session)
    {
        // A place that was given back stays taken if an offline door later reports that its ticket was used.
        var tickets = Views.LiveTickets.Count(ticket => ticket.SessionId == session.Id);
        var isExact = !world.Doors.HasUploadedRevoked;
        Invariant.Holds(
            Counts,
            session.Tickets == tickets || (!isExact && session.Tickets > tickets),
            $"{tickets} tickets in {session}"
        );
        if (session.IsCalledOff || world.Now >= session.Times.Until)
        {
            return;
        }

        Invariant.Agree(
            Counts,
            $"held in {session}",
            ("the session", session.Held),
            ("the sign-ups", Sum(session, "held", "offered"))
        );
        Invariant.Agree(
            Counts,
            $"waiting in {session}",
            ("the session", session.Waiting),
            ("the sign-ups", Sum(session, "waiting"))
        );
        var left = Math.Max(session.Places - session.Taken, 0);
        Invariant.Holds(
            Counts,
            session.Free == left || (session.Free < left && (session.Waiting > 0 || !isExact)),
            $"{session}"
        );
    }

    private void CheckOverbooking(SessionView session, Step? step)
    {
        var before = world.Before.FindSession(session.Id);

        // A ticket without a session may enter although the session is full.
        var isWorse = session.Taken > session.Places && session.Tickets + session.Held > before?.Tickets + before?.Held;
        world.CheckSeparately(() =>
            Invariant.Holds(
                "check-in: only warned staff overbook",
                !isWorse || MayOverbook || step is Restore,
                $"{before} became {session}"
            )
        );
    }

    private void CheckIdlePlaces(SessionView session)
    {
        // Free places are saved for a larger party that is ahead, for as long as an offer lasts.
        var next = Views.Queue.Find(signUp =>
            signUp.SessionId == session.Id && signUp.Places <= session.Places && !CannotAccept(signUp)
        );
        var isServed =
            Views.IsPublished
            && !world.IsSignUpPaused
            && !session.IsCalledOff
            && world.Now < session.Times.From
            && !world.Doors.HasUploadedRevoked;
        Invariant.Holds(
            "check-in: no place is free while someone who fits waits",
            !isServed || !(next?.Places <= session.Places - session.Taken),
            $"{next} waits for {session}"
        );
    }

    private void CheckQueue(Step? step)
    {
        foreach (var (position, waited) in world.Before.Queue.Index())
        {
            var now = Views.SignUps.Find(signUp => signUp.Id == waited.Id);
            var session = Views.FindSession(waited.SessionId);
            var isOwnStep = step is PersonalStep own && own.Person == waited.Owner;
            var hasEnded = session is null || session.IsCalledOff || world.Now >= session.Times.Until;
            var mayHaveLapsed =
                world.Now - world.StepBeganAt >= World.Margin
                && world.Inboxes.GotOfferSince(waited.Owner, world.StepBeganAt);
            var mayHaveGone = isOwnStep || hasEnded || mayHaveLapsed || world.Mail.IsDown;
            Invariant.Holds(
                "bystanders: a person stays on the waiting list",
                now is { IsQueued: true } || mayHaveGone,
                $"{waited} became {now}"
            );

            var passedOver = world
                .Before.Queue.Take(position)
                .FirstOrDefault(ahead =>
                    ahead.SessionId == waited.SessionId
                    && ahead.Places <= now?.Places
                    && !CannotAccept(ahead)
                    && Views.Queue.Exists(still => still.Id == ahead.Id)
                );
            Invariant.Holds(
                "check-in: places are offered in order",
                now?.State is not "offered" || passedOver is null,
                $"{now} passed {passedOver}"
            );
        }

        foreach (var session in Views.Sessions)
        {
            var before = world
                .Before.Queue.Where(signUp => signUp.SessionId == session.Id)
                .Select(signUp => signUp.Id)
                .ToList();
            var after = Views
                .Queue.Where(signUp => signUp.SessionId == session.Id)
                .Select(signUp => signUp.Id)
                .ToList();
            Invariant.Holds(
                "bystanders: the waiting list keeps its order",
                before.Intersect(after).SequenceEqual(after.Intersect(before)),
                string.Join('\n', Views.Queue)
            );
        }
    }
}
