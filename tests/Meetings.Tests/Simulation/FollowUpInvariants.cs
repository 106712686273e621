using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Checks the reminder emails, and what staff know about guests who cannot come.</summary>
internal sealed class FollowUpInvariants(CentreWorld world, Dictionary<string, string> facts)
{
    /// <summary>Whether every email that was promised must have arrived.</summary>
    private bool IsMailReliable => world.Setup.FollowsUp && !world.Mail.IsDown && world.RestoredAt is null;

    public static bool IsFollowUp(Email email) =>
        IsReminder(email) || Enum.GetValues<Person>().Any(person => IsAnswerOf(email, person));

    public async Task CheckAsync()
    {
        foreach (var email in world.Mail.All.Skip(world.ReadEmails).Where(IsFollowUp))
        {
            Invariant.Holds("messages: a portal gets only what it asked for", world.Setup.FollowsUp, $"{email}");
            if (IsReminder(email))
            {
                CheckReminder(email);
            }
            else
            {
                CheckAnswer(email);
            }
        }

        foreach (var booking in world.Bookings.Values.Where(booking => booking.IsOpen))
        {
            var guests = world.GetActiveLinks(booking.Topic).Where(link => link.Person.IsGuest()).ToList();
            await CheckViewsAsync(booking, guests);
            foreach (var guest in guests.Where(_ => IsMailReliable))
            {
                CheckIsReminded(booking, guest);
                CheckHostsKnow(booking, guest);
            }
        }
    }

    private static bool IsReminder(Email email) => email.Subject.StartsWith("Reminder: ", StringComparison.Ordinal);

    private static bool IsAnswerOf(Email email, Person person) =>
        email.Subject.StartsWith($"{person.GetName()} can", StringComparison.Ordinal);

    private static bool IsAbout(Email email, Topic topic) =>
        email.Subject.Contains($"{topic}", StringComparison.Ordinal);

    private static bool HasTime(Email email, Booking booking) =>
        email.Text.Contains($"at {MessageInvariants.FormatClock(booking.Start)}", StringComparison.Ordinal);

    private static bool IsBeforeTheEve(DateTimeOffset? time, Booking booking) =>
        time is null
        || World.Zone.ToLocalTime(time.Value).Date < World.Zone.ToLocalTime(booking.Start.AddDays(-1)).Date;

    private List<Email> ListReminders(HeldLink link, Booking booking) =>
        [
            .. world.Mail.All.Where(email =>
                IsReminder(email)
                && email.Links.Contains(link.Url, StringComparer.Ordinal)
                && email.At >= booking.Start.AddDays(-1)
                && !(email.At <= booking.EditedAt)
            ),
        ];

    private void CheckReminder(Email email)
    {
        var link = world.Links.FindLast(held => email.Links.Contains(held.Url, StringComparer.Ordinal));
        if (world.RestoredAt is not null && link is not { IsActive: true })
        {
            Invariant.Holds(
                "withdrawals: an ended link gets no reminder",
                link is null or { Ending: Ending.Lost },
                $"{email}"
            );
            return;
        }

        Invariant.Holds("reminders: it has the link that works", link is { IsSpent: false }, $"{email}");
        var booking = world.Bookings[link.Topic];
        if (booking.State is BookingState.Expired)
        {
            return;
        }

        var isExpected =
            booking.IsOpen && link is { IsActive: true, Answer.IsDeclined: false } && link.Person.IsGuest();
        Invariant.Holds("reminders: only an expected guest gets one", isExpected, $"{link}: {email}");
        Invariant.Holds(
            "reminders: it comes within the day before the start that it names",
            email.At >= booking.Start.AddDays(-1) && email.At < booking.Start && HasTime(email, booking),
            $"{booking.Start:u}: {email}"
        );
        var isInvitationOld = IsBeforeTheEve(link.InvitedAt, booking) && IsBeforeTheEve(booking.EditedAt, booking);
        Invariant.Holds(
            "reminders: a recent invitation is enough",
            isInvitationOld || world.RestoredAt is not null,
            $"{email}"
        );
        Invariant.Holds(
            "reminders: a guest gets one",
            ListReminders(link, booking).Count <= 1 || world.RestoredAt is not null,
            $"{email}"
        );
    }

    private void CheckIsReminded(Booking booking, HeldLink guest)
    {
        var invitation = world.Mail.All.LastOrDefault(email =>
            email.CalendarEntries.Any(entry => entry.Url == guest.Url)
        );
        var isOwed =
            invitation is not null
            && IsBeforeTheEve(invitation.At, booking)
            && guest is { IsSpent: false, Answer.EarlierEmails: null }
            && world.Now > booking.Start.AddDays(-1).AddMinutes(1)
            && world.Now < booking.Start;
        Invariant.Holds("reminders: a guest gets one", !isOwed || ListReminders(guest, booking).Count == 1, $"{guest}");
    }

    private void CheckAnswer(Email email)
    {
        var booking = world.Bookings.Values.SingleOrDefault(known => IsAbout(email, known.Topic));
        if (booking is null or { State: BookingState.Expired } || world.HasRestoredQueue)
        {
            return;
        }

        var isTrue =
            booking.IsOpen
            && HasTime(email, booking)
            && world
                .GetActiveLinks(booking.Topic)
                .Any(link => IsAnswerOf(email, link.Person) && link.Answer.Changes > 0);
        Invariant.Holds("declines: an email is about a current guest and start", isTrue, $"{email}");
        var isForHost = world.Links.Exists(link =>
            link.Topic == booking.Topic
            && !link.Person.IsGuest()
            && link.Person.GetEmail() == email.To
            && (link.IsActive || link.EndedAt > email.At)
        );
        Invariant.Holds("declines: only a current host is emailed", isForHost, $"{email}");
    }

    private void CheckHostsKnow(Booking booking, HeldLink guest)
    {
        var answer = guest.Answer;

        // "After a guest's first four answers, at most one an hour is passed on" (docs/reference/meetings.md).
        var isDelayed = answer.Changes > 4;
        var dueAt = isDelayed ? answer.ChangedAt?.AddMinutes(62) : answer.ChangedAt;
        if (answer.EarlierEmails is not { } earlier || world.Now < dueAt || world.Now >= booking.End)
        {
            return;
        }

        var hosts = world
            .GetActiveLinks(booking.Topic)
            .Where(link => !link.Person.IsGuest() && link.InvitedAt is not null)
            .Where(host => answer.IsDeclined || answer.Witnesses.Contains(host));
        foreach (var host in hosts)
        {
            var latest = world
                .Mail.All.Skip(earlier)
                .LastOrDefault(email =>
                    email.To == host.Person.GetEmail()
                    && IsAbout(email, booking.Topic)
                    && IsAnswerOf(email, guest.Person)
                );
            var believesAbsent = latest?.Subject.Contains("cannot come", StringComparison.Ordinal) is true;
            Invariant.Holds(
                "declines: a host knows who cannot come",
                believesAbsent == answer.IsDeclined,
                $"{host}: {latest}"
            );
        }
    }

    private async Task CheckViewsAsync(Booking booking, List<HeldLink> guests)
    {
        var links = await world.Staff.ListAsync($"{booking.GetPath()}/links");
        var shown = links
            .Where(link => link["revoked"] is null && link["declined"] is not null)
            .Select(link => link.Text("id"));
        var declined = guests.FindAll(link => link.Answer.IsDeclined);
        facts[$"declines of {booking.Topic}"] = string.Join(' ', shown.Order(StringComparer.Ordinal));
        Invariant.Agree(
            "declines: staff see who cannot come",
            $"{booking.Topic}",
            ("the guests", string.Join(' ', declined.Select(link => link.Id).Order(StringComparer.Ordinal))),
            ("the API", facts[$"declines of {booking.Topic}"])
        );
        var row = world.Appointments.Single(appointment => $"{appointment.Meeting.Id}" == booking.Id);
        Invariant.Holds("declines: staff see who cannot come", row.DeclinedGuests == declined.Count, $"{row}");
    }
}
