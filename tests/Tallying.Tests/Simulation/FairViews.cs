using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>A certificate, as staff see it.</summary>
/// <param name="Chain">Numbers the ticket across replacements and transfers, in the order of appearance.</param>
/// <param name="Owner">The person who gets its emails, or who did before an erasure.</param>
/// <param name="Answer">What a door would say now.</param>
internal sealed record TicketView(string Id, int Chain, Person? Owner, JsonNode Line, JsonNode Page, string Answer)
{
    public string Name => Page["data"]!.Text("name");

    public string Recipient => Page["metadata"]!["email"]?.ToString() ?? Page["booking"]?.Text("buyerEmail") ?? "";

    public string SessionId => Page.Text("sessionId");

    public string? BookingId => Page["booking"]?.Text("id");

    public string Type => Page.Text("type");

    public bool IsRevoked => Page.Flag("revoked");

    public bool IsBlocked => Page.Flag("blocked");

    public bool IsUsable => !IsRevoked && !IsBlocked;

    public bool IsInside => Line.Text("status") is "inside";

    public string Presence => Line.Text("presence");

    public DateTimeOffset? ValidUntil => Page.Time("validityEnd");

    public bool Covers(DateTimeOffset time) => !(time < Page.Time("validityStart")) && !(time >= ValidUntil);

    public override string ToString() => $"ticket {Chain} ({Answer}): {Line.ToJsonString()}";
}

/// <summary>A session or, with an empty ID, an event without sessions.</summary>
/// <param name="Held">The places that are held or offered.</param>
/// <param name="WithoutSession">The places that are taken, but not by its own live tickets.</param>
internal sealed record SessionView(
    string Id,
    TimeWindow Times,
    int Places,
    int Free,
    int Tickets,
    int Held,
    int Waiting,
    bool IsCalledOff,
    int WithoutSession = 0
)
{
    public int Taken => Tickets + Held + WithoutSession;
}

/// <summary>A sign-up, as staff see it.</summary>
internal sealed record SignUpView(JsonNode Line)
{
    public string Id => Line.Text("id");

    public string State => Line.Text("state");

    public string SessionId => Line.Text("sessionId");

    public int Places => Line.Number("places");

    public Person? Owner => People.FindByEmail(Line.Text("email"));

    public bool IsQueued => State is "waiting" or "offered";

    public override string ToString() => Line.ToJsonString();
}

/// <summary>What staff see of the event at one moment.</summary>
/// <param name="Tickets">The certificates in the order of their appearance.</param>
/// <param name="Queue">The waiting sign-ups in order.</param>
internal sealed record FairViews(
    List<TicketView> Tickets,
    List<SessionView> Sessions,
    List<SignUpView> SignUps,
    List<SignUpView> Queue,
    bool IsPublished
)
{
    public static FairViews Empty { get; } = new([], [], [], [], IsPublished: false);

    public IEnumerable<TicketView> LiveTickets => Tickets.Where(ticket => !ticket.IsRevoked);

    public TicketView? FindTicket(string id) => Tickets.Find(ticket => ticket.Id == id);

    public SessionView? FindSession(string id) => Sessions.Find(session => session.Id == id);

    public IEnumerable<SignUpView> ListSignUps(Person? person, params string[] states) =>
        SignUps.Where(signUp => signUp.Owner == person && states.Contains(signUp.State));
}
