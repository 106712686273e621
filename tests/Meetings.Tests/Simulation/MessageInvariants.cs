using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Checks the emails, the calendars that follow from them, and the pushes.</summary>
internal sealed class MessageInvariants(CentreWorld world, Dictionary<string, string> facts)
{
    private const string IsTrue = "messages: an email is true when it is sent";

    /// <param name="wereDelayed">Whether the new emails have waited for the mail server.</param>
    public async Task CheckAsync(bool wereDelayed)
    {
        if (wereDelayed || world.Mail.IsDown)
        {
            ExcuseLateInvitations();
        }

        var emails = world.Mail.All.Skip(world.ReadEmails).ToList();
        world.ReadEmails += emails.Count;
        foreach (var email in emails.Where(email => !FollowUpInvariants.IsFollowUp(email)))
        {
            CheckEmail(email, wereDelayed);
        }

        if (!world.Mail.IsDown)
        {
            world.Announced.Clear();
            world.HasRestoredQueue = false;
            world.Links.FindAll(link => link.IsAnnounced).ForEach(CheckCalendar);
        }

        foreach (var person in Enum.GetValues<Person>().Where(person => person.GetUser() is not null))
        {
            await CheckRemindersAsync(person);
        }
    }

    public static string FormatClock(DateTimeOffset time) =>
        Language.English.FormatTime(TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, World.Zone).DateTime));

    private static bool Says(Email email, string text) => email.Text.Contains(text, StringComparison.Ordinal);

    private static bool HasTitle(NotificationInfo push, string start) =>
        push.Content.Summary.StartsWith(start, StringComparison.Ordinal);

    private void ExcuseLateInvitations()
    {
        foreach (var link in world.Links.Where(link => link.IsActive && world.Announced.Contains(link.Topic)))
        {
            if (!world.Bookings[link.Topic].IsOpen || world.Bookings[link.Topic].End <= world.Now)
            {
                link.IsAnnounced = false;
                link.MayBeUninformed = true;
            }
        }
    }

    private void CheckEmail(Email email, bool wereDelayed)
    {
        Invariant.Holds("messages: an email has one calendar entry", email.CalendarEntries.Count == 1, $"{email}");
        var entry = email.CalendarEntries[0];
        var link = world.Links.FindLast(held =>
            entry.IsCancelled ? held.CalendarUid == entry.Uid : held.Urls.Contains(entry.Url, StringComparer.Ordinal)
        );
        var isFirst = link?.CalendarUid is null;
        link?.CalendarUid ??= entry.Uid;

        // After an outage, an invitee gets only the latest email, which can be a cancellation
        // (docs/reference/meetings.md).
        var mayBeUninformed = world.Links.Exists(held => held.MayBeUninformed && held.Person.GetEmail() == email.To);
        if ((wereDelayed || mayBeUninformed) && entry.IsCancelled && link is null)
        {
            var hasEnded = world.Links.Exists(held => !held.IsActive && held.Person.GetEmail() == email.To);
            Invariant.Holds(IsTrue, hasEnded, $"{email}");
            return;
        }

        // "Emails and webhooks that were queued are sent again" (docs/reference/backups.md), and later ones are lost.
        if (world.HasRestoredQueue || (world.RestoredAt is not null && link is null))
        {
            return;
        }

        Invariant.Holds("messages: an email refers only to what its recipient was told", link is not null, $"{email}");
        Invariant.Holds(
            "messages: an email goes to the invited holder of its link",
            link.InvitedAt is not null && link.Person.GetEmail() == email.To,
            $"{link}: {email}"
        );
        Invariant.Holds("messages: an email has a reason", world.Announced.Contains(link.Topic), $"{email}");
        Invariant.Holds("messages: a link keeps its calendar entry", link.CalendarUid == entry.Uid, $"{email}");
        Invariant.Holds(
            "messages: an email refers only to what its recipient was told",
            !isFirst
                || !email.Subject.StartsWith("Changed", StringComparison.Ordinal)
                || world.RestoredAt is not null
                || mayBeUninformed,
            $"{email}"
        );
        var booking = world.Bookings[link.Topic];
        if (booking.State is BookingState.Expired)
        {
            return;
        }

        Invariant.Holds("withdrawals: an erased person gets no email", link.Ending is not Ending.Erased, $"{email}");
        if (entry.IsCancelled)
        {
            Invariant.Holds(IsTrue, !link.IsActive && (link.IsAnnounced || wereDelayed), $"{link}: {email}");
            var known = world
                .Mail.All.SelectMany(sent => sent.CalendarEntries)
                .LastOrDefault(sent => sent.Uid == entry.Uid && !sent.IsCancelled);
            Invariant.Holds(
                "messages: a cancellation covers the date that its recipient knows",
                known is null
                    || known.Start == entry.Start
                    || Says(email, "another date")
                    || world.RestoredAt is not null,
                $"{known}: {email}"
            );
            return;
        }

        CheckInvitation(email, link, booking, wereDelayed);
    }

    private void CheckInvitation(Email email, HeldLink link, Booking booking, bool wereDelayed)
    {
        var entry = email.CalendarEntries[0];
        var hasTexts = Says(email, $"“{booking.Subject}”") && Says(email, booking.Place);
        var isTrue =
            link.IsActive
            && (entry.Start, entry.End, entry.Url) == (booking.Start, booking.End, link.Url)
            && email.Links.Contains(link.Url, StringComparer.Ordinal)
            && (hasTexts || (wereDelayed && booking.IsCorrected))
            && Says(email, $"at {FormatClock(booking.Start)}")
            && Says(email, "may record") == booking.AllowsRecording;
        Invariant.Holds(IsTrue, isTrue, $"{link} for {booking.Subject} at {booking.Start:u}: {email}");
        Invariant.Holds(
            "messages: an outage does not invite anyone to a meeting that is over",
            !wereDelayed
                || world.Now < booking.End + World.Margin
                || link.InvitedAt >= booking.End
                || world.RestoredAt is not null,
            $"{link} for {booking.Start:u}: {email}"
        );

        foreach (
            var person in Enum.GetValues<Person>()
                .Where(person => person != link.Person && Says(email, person.GetName()))
        )
        {
            Invariant.Holds(
                "messages: a guest's email names no other guest",
                !link.Person.IsGuest() || !person.IsGuest(),
                $"{email}"
            );

            // Only a hand-over updates the names of the hosts (docs/how-to/meetings.md), so a waiting email keeps them.
            var isCurrent = world.GetActiveLinks(link.Topic, person).Any() || (wereDelayed && !person.IsGuest());
            Invariant.Holds(
                "messages: an email names only current hosts and guests",
                isCurrent || (wereDelayed && booking.End < world.Now) || !booking.IsOpen,
                $"{email}"
            );
        }
    }

    private void CheckCalendar(HeldLink link)
    {
        var shown = CalendarEntry
            .ShownAfter(world.Mail.To(link.Person.GetEmail()!))
            .FirstOrDefault(entry => entry.Uid == link.CalendarUid);
        if (!link.IsActive)
        {
            Invariant.Holds("messages: a cancelled appointment leaves the calendar", shown is null, $"{link}: {shown}");
            return;
        }

        var booking = world.Bookings[link.Topic];
        Invariant.Holds(
            "messages: an invitee's calendar shows the appointment",
            shown is not null && (shown.Start, shown.End, shown.Url) == (booking.Start, booking.End, link.Url),
            $"{link} is for {booking.Start:u} to {booking.End:u}: {shown}"
        );
        var previous = world
            .Links.TakeWhile(other => other != link)
            .LastOrDefault(other => other.Topic == link.Topic && other.Person == link.Person && !other.IsOwn);
        if (
            previous is { Ending: Ending.Revoked, HolderLeftAt: not null, CalendarUid: not null }
            && world.RestoredAt is null
        )
        {
            Invariant.Holds(
                "messages: a host who returns has the appointment once",
                previous.CalendarUid == link.CalendarUid,
                $"{link}: {shown}"
            );
        }

        if (!link.Person.IsGuest() && booking.IsOpen && booking.End > world.Now && world.RestoredAt is null)
        {
            CheckGuestsOfHost(link);
        }
    }

    private void CheckGuestsOfHost(HeldLink host)
    {
        var latest = world.Mail.All.Last(email => email.CalendarEntries.Any(entry => entry.Uid == host.CalendarUid));
        foreach (var guest in Enum.GetValues<Person>().Where(People.IsGuest))
        {
            // An erasure sends nothing, and cannot reach a delivered email (docs/reference/personal-data.md).
            var isErased = world.Links.Exists(link => link.Person == guest && link.Ending is Ending.Erased);
            var isRight = Says(latest, guest.GetName()) == world.GetActiveLinks(host.Topic, guest).Any();
            Invariant.Holds("messages: a host knows who the guests are", isRight || isErased, $"{guest}: {latest}");
        }
    }

    private void CheckNotice(NotificationInfo push, HeldLink? link)
    {
        Invariant.Holds("messages: a push goes to the holder of its link", link is not null, $"{push}");
        Invariant.Holds("withdrawals: an erased link leaves no push", link.Ending is not Ending.Erased, $"{push}");
        var booking = world.Bookings[link.Topic];
        var text = $"{push.Content.Summary} {push.Content.Body}";
        var isTrue = HasTitle(push, "Cancelled")
            ? !link.IsActive || !booking.IsOpen
            : link.IsActive && booking.IsOpen && text.Contains(FormatClock(booking.Start), StringComparison.Ordinal);
        Invariant.Holds(
            "messages: a push is true",
            isTrue || (world.RestoredAt is not null && (!link.IsActive || !booking.IsOpen)),
            $"{link} for {booking.Start:u}, {booking.State}: {push}"
        );
    }

    private async Task CheckRemindersAsync(Person person)
    {
        var user = world.Get<IGrainFactory>().GetUserGrain(person.GetUser()!);
        var pushes = (await user.ListNotificationsAsync(new(IsNew: true, Before: null, 50))).Items;
        var reminders = pushes.Where(push => HasTitle(push, "Starting soon")).ToList();
        facts[$"reminders of {person}"] = string.Join(" | ", reminders.Select(reminder => reminder.Content.Body));
        var links = world.Links.FindAll(link => link.Person == person);
        foreach (var push in pushes.Where(push => !HasTitle(push, "Starting soon")))
        {
            CheckNotice(push, links.Find(held => Leads(push, held)));
        }

        foreach (var reminder in reminders)
        {
            var link = links.Find(held => Leads(reminder, held));
            Invariant.Holds("messages: a reminder goes to the holder of its link", link is not null, $"{reminder}");
            Invariant.Holds(
                "withdrawals: an erased link leaves no reminder",
                link.Ending is not Ending.Erased,
                $"{reminder}"
            );
            var booking = world.Bookings[link.Topic];
            var isTrue =
                booking.State is BookingState.Open or BookingState.Closed or BookingState.Expired
                && !(link.EndedAt < reminder.Created)
                && reminder.Created >= booking.Start - CentreWorld.ReminderLead
                && reminder.Created <= booking.Start
                && reminder.Content.Body.Contains(FormatClock(booking.Start), StringComparison.Ordinal);
            Invariant.Holds(
                "messages: a reminder is true",
                isTrue || (world.RestoredAt is not null && !link.IsActive),
                $"{link} for {booking.Start:u}, {booking.State}: {reminder}"
            );
        }

        foreach (var link in links.Where(link => link.IsActive))
        {
            var booking = world.Bookings[link.Topic];
            var isDue =
                booking.IsOpen
                && !link.Answer.IsDeclined
                && world.Now > booking.Start - CentreWorld.ReminderLead + TimeSpan.FromMinutes(1)
                && world.Now < booking.Start;
            var count = reminders.Count(reminder => Leads(reminder, link));
            Invariant.Holds(
                "messages: a due reminder is sent once",
                isDue ? count == 1 : count <= 1,
                $"{link} has {count}."
            );
        }

        static bool Leads(NotificationInfo reminder, HeldLink link) =>
            link.Urls.Exists(url =>
                reminder.Content.Url!.EndsWith($"#link={HeldLink.GetKey(url)}", StringComparison.Ordinal)
            );
    }
}
