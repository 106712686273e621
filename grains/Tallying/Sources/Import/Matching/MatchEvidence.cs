namespace Actors.Tallying.Sources;

/// <summary>What links a row to its ticket.</summary>
internal enum MatchEvidence
{
    None,
    Barcode,
    ExportedUuid,
    TicketNumber,
    PersonalNumber,
    LastImport,
    Booking,
    Name,

    /// <summary>The ticket has the UUID that is derived from the row.</summary>
    DerivedUuid,

    /// <summary>The user has said that the row means the ticket, despite another name, address or session.</summary>
    Answer,

    /// <summary>An earlier import created the ticket for a higher quantity.</summary>
    FormerQuantity,
}
