using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>What a join link answers.</summary>
internal enum Admission
{
    Admits,
    Waits,
    Refuses,
}

/// <summary>Opens every link that was ever issued, as a link preview does, without joining.</summary>
internal sealed class AdmissionInvariants(CentreWorld world, Dictionary<string, string> facts)
{
    public const string CurrentPeople = "meetings: exactly the current hosts and guests can join";

    /// <summary>Returns the period of the links if joining is limited. It covers a longer meeting.</summary>
    public static TimeWindow? GetMeetingPeriod(Booking booking) => GetMeetingPeriod(booking.Start, booking.Minutes);

    public static TimeWindow GetMeetingPeriod(DateTimeOffset start, int minutes) =>
        new(start.AddMinutes(-15), start.AddMinutes(Math.Max(60, minutes)));

    /// <summary>Returns the period of a person's own link, or null if it has none.</summary>
    public static TimeWindow? GetOwnPeriod(Booking booking, Person person) =>
        person is Person.Cleo ? new(booking.Start.AddMinutes(-15), booking.End) : null;

    /// <summary>Returns what the guides promise the holder of a link that has not ended.</summary>
    public static Admission GetPromise(CentreWorld world, Booking booking, bool isGuest, TimeWindow? own = null)
    {
        var shared = world.Setup.LimitsJoining ? GetMeetingPeriod(booking) : null;
        if (!booking.IsOpen || world.Now > shared?.Until || world.Now > own?.Until)
        {
            return Admission.Refuses;
        }

        var isEarly = world.Now < shared?.From && !world.Servers.IsRunning(booking);
        var lacksHost = world.Setup.WaitsForHost && !world.Servers.HasHost(booking);
        return world.Now < own?.From || (isGuest && (isEarly || lacksHost)) ? Admission.Waits : Admission.Admits;
    }

    public static Admission GetPromise(CentreWorld world, HeldLink link)
    {
        if (!link.IsActive || link.IsSpent)
        {
            return Admission.Refuses;
        }

        var booking = world.Bookings[link.Topic];
        return GetPromise(world, booking, link.Person.IsGuest(), GetOwnPeriod(booking, link.Person));
    }

    public static Admission GetSharedPromise(CentreWorld world, Booking booking, bool isGuest) =>
        isGuest && booking.IsInvitationOnly ? Admission.Refuses : GetPromise(world, booking, isGuest);

    public async Task CheckAsync()
    {
        foreach (var (index, link) in world.Links.Index())
        {
            foreach (var url in link.Urls)
            {
                var promise = url == link.Url ? GetPromise(world, link) : Admission.Refuses;
                facts[$"link {index + 1}"] =
                    $"{link.Urls.Count} URLs, {await CheckLinkAsync($"{link}", url, promise, link.Cookie)}";
                await CheckLobbyAsync(link, url, promise);
            }
        }

        foreach (var booking in world.Bookings.Values)
        {
            await CheckLinkAsync(
                $"the guests' link to {booking.Topic}",
                booking.GuestUrl,
                GetSharedPromise(world, booking, isGuest: true)
            );
            await CheckLinkAsync(
                $"the hosts' link to {booking.Topic}",
                booking.HostUrl,
                GetSharedPromise(world, booking, isGuest: false)
            );
            foreach (var url in booking.FormerHostUrls)
            {
                await CheckLinkAsync($"a replaced hosts' link to {booking.Topic}", url, Admission.Refuses);
            }

            await CheckIdAloneAsync(booking);
        }
    }

    /// <returns>Whether the link has ended.</returns>
    private async Task<bool> CheckLinkAsync(string name, string url, Admission promise, string cookie = "visitor=new")
    {
        var reply = await world.NewVisitor().With("Cookie", cookie).With("Purpose", "prefetch").GetAsync(url);
        var answer = reply.Status switch
        {
            HttpStatusCode.OK => Admission.Admits,
            HttpStatusCode.Redirect => Admission.Waits,
            _ => Admission.Refuses,
        };

        // While BigBlueButton fails, it is unknown who is in the conference.
        var isInDoubt = world.IsPartnerFailing && promise is not Admission.Refuses && answer is not Admission.Refuses;
        Invariant.Holds(
            CurrentPeople,
            answer == promise || isInDoubt,
            $"{name}: {answer} ({(int)reply.Status}) instead of {promise}"
        );
        return answer is Admission.Refuses;
    }

    private async Task CheckLobbyAsync(HeldLink link, string url, Admission promise)
    {
        var id = url.Split('/')[^5];
        var reply = await world
            .NewVisitor()
            .With("X-Meeting-Link", HeldLink.GetKey(url))
            .GetAsync($"/api/meetings/{id}/lobby");
        var shown = reply.IsSuccess ? reply.Json.Text("name") : "";
        if (promise is Admission.Refuses)
        {
            Invariant.Holds("withdrawals: an ended link shows no details", shown.Length == 0, $"{link}: {reply}");
            return;
        }

        var booking = world.Bookings[link.Topic];
        var lobby = reply.Json;
        Invariant.Agree(
            "messages: a link that was sent tells the truth",
            $"{link}",
            (
                "the history",
                (
                    booking.Subject,
                    (DateTimeOffset?)booking.Start,
                    booking.Minutes,
                    booking.Place,
                    link.Person.GetName(),
                    url
                )
            ),
            (
                "the lobby",
                (
                    shown,
                    lobby.Time("start"),
                    lobby.Number("duration"),
                    lobby.Text("place"),
                    lobby.Text("person"),
                    lobby.Text("joinUrl")
                )
            )
        );
        Invariant.Holds(
            "messages: a link that was sent tells the truth",
            world.IsPartnerFailing || lobby.Flag("agentPresent") == world.Servers.HasHost(booking),
            $"{link}: {reply}"
        );
    }

    /// <summary>Each personal link contains the meeting's ID, so that must lead a former guest nowhere.</summary>
    private async Task CheckIdAloneAsync(Booking booking)
    {
        // A restore loses the links that were created after the backup, and with them the reason to hide the meeting.
        var hasInvitees = world.Links.Exists(link =>
            link.Topic == booking.Topic && !link.IsOwn && link.Ending is not Ending.Lost
        );
        if (!hasInvitees && !booking.IsInvitationOnly)
        {
            return;
        }

        foreach (var path in (string[])[$"{booking.GetPath()}/lobby", booking.GetPath(viaPasserelle: true)])
        {
            var reply = await world.NewVisitor().GetAsync(path);
            string[] secrets = [booking.Subject, HeldLink.GetKey(booking.GuestUrl), HeldLink.GetKey(booking.HostUrl)];
            Invariant.Holds(
                CurrentPeople,
                !secrets.Any(secret => reply.Text.Contains(secret, StringComparison.Ordinal)),
                $"{reply}"
            );
        }
    }
}
