namespace Actors.Tallying.Sources;

/// <summary>Asks for further valid tickets, for a rule that only needs to know whether there are that many.</summary>
internal sealed record TicketSample(Guid? SessionId, int Count)
{
    /// <summary>Whether only the unblocked tickets that an import has read count.</summary>
    public bool OnlyImported { get; init; }

    /// <summary>Whether only the tickets without a number and a barcode count.</summary>
    public bool OnlyWithoutKeys { get; init; }
}
