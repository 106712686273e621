namespace Actors.Tallying.Sources;

/// <summary>What is stored about an event's places.</summary>
/// <param name="Version">The version of the page's row, or null if there is no row.</param>
internal sealed record PlaceSnapshot(Guid? Version, SignUpSetup Setup, bool IsActive = true)
{
    /// <summary>Whether a loss of data is unconfirmed, so that free places may belong to lost tickets.</summary>
    public bool IsPaused { get; init; }

    /// <summary>The unfinished sign-ups, and the booked ones that still count against their caller.</summary>
    public ImmutableArray<PlaceClaim> Claims { get; init; } = [];

    /// <summary>The mailboxes of unconfirmed sign-ups that already have tickets from another one.</summary>
    public ImmutableArray<string> BookedMailboxes { get; init; } = [];

    /// <summary>The tickets that take a place, except those of sign-ups that are still being issued.</summary>
    public TicketCensus Tickets { get; init; } = new(new PlaceTally(), Change: null);
}

/// <summary>The settings, and the start of the event for which their times were chosen.</summary>
internal sealed record SignUpSetup(SignUpSettings Settings, string Site = "", DateTimeOffset? EventStart = null);

/// <summary>A count of tickets.</summary>
/// <param name="Change">The latest certificate change that it includes, or null if it cannot be reused.</param>
/// <param name="LastEvent">The log position of the latest scan that it includes.</param>
internal sealed record TicketCensus(PlaceTally Places, long? Change, long LastEvent = 0);
