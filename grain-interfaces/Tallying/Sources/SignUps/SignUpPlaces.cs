namespace Actors.Tallying;

/// <summary>How an event's or a session's places are used.</summary>
/// <param name="Types">The offered ticket types that still exist, in the order of the settings.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-places")]
public sealed record SignUpPlaces(SignUpPhase Phase, PlaceCount Total, ImmutableArray<PlaceCount> Types)
{
    /// <summary>Whether a newcomer can join the waiting list.</summary>
    [Id(0)]
    public bool CanWait { get; init; }

    /// <summary>How many of a session's <see cref="PlaceCount.Tickets"/> have no session.</summary>
    [Id(1)]
    public int TicketsWithoutSession { get; init; }
}

/// <summary>The places of an event or of a ticket type. All numbers count places, not sign-ups.</summary>
/// <param name="Type">The ID of the ticket type, or null for the whole event.</param>
/// <param name="Tickets">
/// The unrevoked tickets from all sources, and revoked ones that turned out to be used. In a session, they include the
/// tickets for every session, and other tickets without a session that have entered.
/// </param>
/// <param name="Free">What a newcomer can get, or null if there is no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.place-count")]
public sealed record PlaceCount(string? Type, int? Limit, int Tickets, int Held, int Offered, int Waiting, int? Free)
{
    /// <summary>Counts the places that become tickets when people confirm, whatever staff add meanwhile.</summary>
    public int CountPromised() => Held + Offered;

    /// <summary>Counts the places that a newcomer cannot have.</summary>
    public int CountTaken() => Tickets + CountPromised();
}
