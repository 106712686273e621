using Actors.Api.Samples;

namespace Actors.Api.Tallying.Sources;

/// <summary>The IDs of the sample event.</summary>
internal sealed record SampleEvent(SampleSet Set)
{
    public const int TicketCount = 400;

    /// <summary>The doors leave the first tickets alone, so that the user can check them in.</summary>
    public const int ReservedTicketCount = 5;
    public const int EntranceCount = 2;

    public string Slug { get; } = Set.DeriveId("event");

    public Guid GetTicket(int index) => Set.DeriveUuid($"ticket {index}");

    public Guid GetEntrance(int index) => Set.DeriveUuid($"entrance {index}");

    public Guid GetExit() => Set.DeriveUuid("exit");

    /// <summary>Returns the reader that is left for the user.</summary>
    public Guid GetOwnScanner() => Set.DeriveUuid("own");

    /// <summary>Returns another reader for the user, which refuses a ticket that the first has admitted.</summary>
    public Guid GetSecondScanner() => Set.DeriveUuid("second");
}
