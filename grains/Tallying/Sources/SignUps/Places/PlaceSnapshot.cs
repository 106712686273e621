namespace Actors.Tallying.Sources;

/// <summary>What is stored about an event's places.</summary>
/// <param name="Version">The version of the page's row, or null if there is no row.</param>
internal sealed record PlaceSnapshot(Guid? Version, SignUpSetup Setup, bool IsActive = true)
{
    /// <summary>Whether a loss of data is unconfirmed, so that free places may belong to lost tickets.</summary>
    public bool IsPaused { get; init; }

    /// <summary>The unfinished sign-ups, and the booked ones that still count against their caller.</summary>
    public ClaimBook Claims { get; init; } = new([]);

    public bool HasSessions { get; init; }

    /// <summary>The sessions of the <see cref="PlaceScope"/>.</summary>
    public ImmutableArray<EventSession> Sessions { get; init; } = [];

    /// <summary>The IDs in the scope that no session has.</summary>
    public ImmutableArray<Guid> MissingSessions { get; init; } = [];

    /// <summary>The upcoming tickets of the mailboxes in the scope, except those that are being issued.</summary>
    public ImmutableArray<OwnedPlace> OwnedTickets { get; init; } = [];

    public TicketCensus Tickets { get; init; } = new(new PlaceTally());

    /// <summary>The places that tickets without a session hold or fill in the <see cref="Sessions"/>.</summary>
    public PlaceTally TicketsWithoutSession { get; init; } = new();

    /// <summary>The counted tickets of sign-ups that are being issued, whose claims still take the places.</summary>
    public PlaceTally TicketsBeingIssued { get; init; } = new();
}

/// <summary>A count of the tickets that take a place.</summary>
/// <param name="Change">The latest certificate change that it includes.</param>
/// <param name="LastEvent">The log position of the latest scan that it includes.</param>
internal sealed record TicketCensus(PlaceTally Places, long Change = 0, long LastEvent = 0)
{
    /// <summary>The sessions that have been counted.</summary>
    public HashSet<Guid?> Sessions { get; } = [];
}
