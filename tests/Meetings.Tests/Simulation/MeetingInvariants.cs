using Actors.Api.Meetings;
using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>Compares the staff's views of the meetings and their links with what the organisers were told.</summary>
internal sealed class MeetingInvariants(CentreWorld world, Dictionary<string, string> facts)
{
    private const string AsAcknowledged = "views: a meeting is as it was acknowledged";
    private const string CurrentPeople = "views: exactly the current hosts and guests are listed";

    public async Task CheckAsync()
    {
        var listed = await world.Staff.ListAsync("/api/meetings");
        var page = await world
            .Get<MeetingStaffService>()
            .ListAppointmentsAsync(world.Clerk, new(), new(), World.Cancellation);
        world.Appointments = page.Items;
        foreach (var booking in world.Bookings.Values)
        {
            var reply = await world.Staff.GetAsync(booking.GetPath());
            CheckRetention(booking, isKept: reply.IsSuccess);
            Invariant.Agree(
                "withdrawals: only an erased or expired meeting is gone",
                $"{booking.Topic} exists",
                ("the history", booking.Exists),
                ("its page", reply.IsSuccess)
            );
            facts[$"{booking.Topic}"] = $"{booking.State}";
        }

        var kept = world.Bookings.Values.Where(booking => booking.Exists).ToList();
        Invariant.Agree(
            "meetings: one ID is one meeting",
            "the meetings",
            ("the history", Join(kept.Select(booking => booking.Id))),
            ("the list", Join(listed.Select(row => row.Text("id")))),
            ("the console", Join(page.Items.Select(row => $"{row.Meeting.Id}")))
        );
        foreach (var booking in kept)
        {
            var appointment = page.Items.Single(row => $"{row.Meeting.Id}" == booking.Id);
            await CheckMeetingAsync(booking, listed.Single(row => row.Text("id") == booking.Id));
            await CheckLinksAsync(booking);
            CheckAppointment(booking, appointment);
        }
    }

    private static string Join(IEnumerable<string> values) => string.Join(", ", values.Order(StringComparer.Ordinal));

    private void CheckRetention(Booking booking, bool isKept)
    {
        if (world.Setup.Retention is not Retention.ShortMeetings || !booking.Exists)
        {
            return;
        }

        if (world.Servers.IsRunning(booking) && isKept && !world.IsPartnerFailing)
        {
            booking.UsedAt = world.Now;
        }

        var start = world.GetRetentionStart(booking);
        var evidence = $"The period of {booking.Topic} began at {start:u}, and it is {world.Now:u}.";
        if (isKept)
        {
            var dueAt = new[] { start, world.RestoredAt }.Max() + CentreWorld.RetentionDelay;
            Invariant.Holds(
                "retention: an expired meeting is deleted",
                world.Now < dueAt || world.Servers.IsRunning(booking),
                evidence
            );
            return;
        }

        Invariant.Holds(
            "retention: a meeting is kept for its period",
            world.Now > start.AddDays(1) - World.Margin,
            evidence
        );
        booking.State = BookingState.Expired;
        booking.DeletableRecordings = int.MaxValue;
        booking.DoomedRecordings = world.RestoredAt is null ? int.MaxValue : 0;
        booking.QuietSince = world.Now;
        foreach (var link in world.Links.Where(link => link.Topic == booking.Topic))
        {
            link.End(Ending.Lost, world.Now);
        }
    }

    private async Task CheckMeetingAsync(Booking booking, JsonNode row)
    {
        var meeting = await world.Staff.GetJsonAsync(booking.GetPath());
        var foreign = (await world.Staff.GetJsonAsync(booking.GetPath(viaPasserelle: true)))["data"]!;
        Agree("the subject", booking.Subject, meeting.Text("name"), row.Text("name"), foreign.Text("name"));
        Agree("the start", booking.Start, meeting.Time("start"), row.Time("start"), foreign["metadata"]!.Time("start"));
        Agree("the duration", booking.Minutes, meeting.Number("duration"), foreign["metadata"]!.Number("duration"));
        Agree("the place", booking.Place, meeting.Text("place"), foreign["metadata"]!.Text("place"));
        Agree("closed", !booking.IsOpen, meeting["closed"] is not null, row["closed"] is not null);
        Agree(
            "cancelled",
            booking.State is BookingState.Cancelled,
            meeting.Flag("cancelled"),
            row.Flag("cancelled"),
            foreign.Flag("cancelled")
        );
        Agree("recording", booking.AllowsRecording, meeting.Flag("allowRecording"));
        Agree("invitation only", booking.IsInvitationOnly, meeting.Flag("invitationOnly"));
        Agree("waiting", world.Setup.WaitsForHost, meeting.Flag("waitForAgent"), foreign.Flag("wait_for_agent"));
        Agree("the guests' link", booking.GuestUrl, meeting.Text("joinUserUrl"), foreign.Text("join_user_url"));
        var hasHadHost = world.Links.Exists(link => link.Topic == booking.Topic && !link.Person.IsGuest());
        if (hasHadHost && meeting.Text("joinAgentUrl") != booking.HostUrl)
        {
            booking.FormerHostUrls = booking.FormerHostUrls.Add(booking.HostUrl);
            booking.HostUrl = meeting.Text("joinAgentUrl");
        }

        Agree("the hosts' link", booking.HostUrl, meeting.Text("joinAgentUrl"), foreign.Text("join_agent_url"));

        var period = world.Setup.LimitsJoining ? AdmissionInvariants.GetMeetingPeriod(booking) : null;
        Agree("the opening", period?.From, meeting.Time("notBefore"), foreign.Time("not_before"));
        Agree("the expiry", period?.Until, meeting.Time("notAfter"), foreign.Time("not_after"));
        if (!world.IsPartnerFailing)
        {
            Agree("running", world.Servers.IsRunning(booking), meeting.Flag("running"), foreign.Flag("running"));
            Agree(
                "participants",
                world.Servers.GetParticipants(booking).Count,
                meeting.Number("participants"),
                row.Number("participants")
            );
        }

        void Agree<T>(string name, T expected, params T[] views) =>
            Invariant.Holds(
                AsAcknowledged,
                Array.TrueForAll(views, view => Equals(view, expected)),
                $"{booking.Topic}, {name}: {expected} is shown as {string.Join(" and ", views)}"
            );
    }

    private async Task CheckLinksAsync(Booking booking)
    {
        var all = await world.Staff.ListAsync($"{booking.GetPath()}/links");
        var foreign = (await world.Staff.GetJsonAsync($"{booking.GetPath(viaPasserelle: true)}/links")).Items("data");
        Invariant.Agree(
            CurrentPeople,
            $"{booking.Topic}",
            ("the API", Describe(all)),
            ("Passerelle", Describe(foreign))
        );

        var active = all.FindAll(link => link["revoked"] is null);
        var held = world.GetActiveLinks(booking.Topic).ToList();
        Invariant.Agree(
            CurrentPeople,
            $"{booking.Topic}",
            ("the history", Join(held.Select(link => link.Id))),
            ("the links", Join(active.Select(link => link.Text("id"))))
        );
        foreach (var link in held)
        {
            var shown = active.Single(other => other.Text("id") == link.Id);
            var isNew = !link.Urls.Contains(shown.Text("url"), StringComparer.Ordinal);
            Invariant.Holds(
                "links: only a new or used link gets a new URL",
                isNew == link.AwaitsUrl,
                $"{link}: {shown.ToJsonString()}"
            );
            if (isNew)
            {
                link.Urls.Add(shown.Text("url"));
                link.AwaitsUrl = false;
            }

            var period = AdmissionInvariants.GetOwnPeriod(booking, link.Person);
            Invariant.Agree(
                "views: a link is as it was acknowledged",
                $"{link}",
                (
                    "the history",
                    (
                        link.Url,
                        link.Person.GetName(),
                        link.Person.IsGuest(),
                        link.InvitedAt is not null,
                        period?.From,
                        period?.Until
                    )
                ),
                (
                    "the list",
                    (
                        shown.Text("url"),
                        shown.Text("name"),
                        shown.Text("role") is "user",
                        shown["invited"] is not null,
                        shown.Time("notBefore"),
                        shown.Time("notAfter")
                    )
                )
            );
        }

        var named = world.Links.Where(link =>
            link.Topic == booking.Topic && link.Ending is Ending.None or Ending.Revoked
        );
        Invariant.Agree(
            "withdrawals: an erased link is not listed",
            $"{booking.Topic}",
            ("the history", Join(named.Select(link => link.Person.GetName()))),
            ("the list", Join(all.Select(link => link.Text("name"))))
        );
        facts[$"{booking.Topic}: links"] = Join(
            all.Select(link => $"{link["name"]} joined {link["joined"]} times, active: {link["revoked"] is null}")
        );

        static string Describe(List<JsonNode> links) =>
            Join(links.Select(link => $"{link["id"]} {link["url"]} {link["joined"]}"));
    }

    private void CheckAppointment(Booking booking, Appointment appointment)
    {
        Invariant.Agree(AsAcknowledged, "the end", ("the history", booking.End), ("the console", appointment.End));
        var overAt = new[] { booking.End, booking.EndedAt }.Min();
        var departed = world.Links.FindAll(link =>
            link.Topic == booking.Topic && link is { Ending: Ending.Revoked, HolderLeftAt: not null }
        );
        departed
            .FindAll(link => link.EndedAt + World.Margin <= world.Now)
            .ForEach(link => link.NoticedAt ??= world.Now);
        foreach (var link in departed.Where(link => link.HolderLeftAt > overAt && !link.IsOwn))
        {
            Invariant.Holds(
                "views: a past meeting keeps a host who has left since",
                appointment.Hosts.Any(host => host.Name == link.Person.GetName()) || world.RestoredAt is not null,
                $"The console shows {appointment.HostNames} for {link}."
            );
        }

        if (!booking.IsOpen)
        {
            return;
        }

        var links = world.GetActiveLinks(booking.Topic).ToList();
        var guests = links.FindAll(link => link.Person.IsGuest());
        Invariant.Agree(
            CurrentPeople,
            $"the guests of {booking.Topic}",
            ("the history", (string.Join(", ", guests.Select(link => link.Person.GetName())), guests.Count)),
            ("the console", (appointment.GuestNames, appointment.GuestLinks))
        );

        // The list learns within a minute that a role has expired, or that a host who was invited without the role has
        // been deactivated (docs/reference/access.md). The links themselves end at once.
        var ends = world
            .Links.Where(link => !link.EndsWithRole && world.Team.ContainsKey(link.Person))
            .Select(link => world.Team[link.Person].DeactivatedAt)
            .Concat(world.Team.Values.Select(colleague => (DateTimeOffset?)colleague.RoleEndsAt));
        if (ends.Any(end => end <= world.Now && world.Now - end < World.Margin))
        {
            return;
        }

        // Staff who only joined from the console are listed if there is no other host.
        var hosts = links.Except(guests).ToList();
        var shown = appointment.Hosts.Select(host => host.Name).ToHashSet(StringComparer.Ordinal);
        var pastHosts = departed.Where(link =>
            booking.End <= world.Now && ((link.NoticedAt ?? world.Now) >= booking.End || world.RestoredAt is not null)
        );
        var isRight =
            shown.IsSupersetOf(hosts.Where(link => !link.IsOwn).Select(link => link.Person.GetName()))
            && shown.IsSubsetOf(hosts.Concat(pastHosts).Select(link => link.Person.GetName()));
        Invariant.Holds(
            CurrentPeople,
            isRight,
            $"The console shows {appointment.HostNames} for {string.Join(", ", hosts)}."
        );

        var others = world.Appointments.Where(other =>
            other.Meeting.Id != appointment.Meeting.Id && other.Meeting.Closed is null
        );
        var clashes =
            booking.End > world.Now
            && others.Any(other =>
                other.Meeting.Start < booking.End
                && booking.Start < other.End
                && other.Hosts.Any(host => appointment.FindHost(host.Key) is not null)
            );
        Invariant.Holds(
            "views: a host who is booked twice has a clash",
            clashes == appointment.HasClash || others.Any(other => other.End <= world.Now),
            $"{booking.Topic}: {appointment.HasClash}"
        );
    }
}
