namespace Actors.Tallying.Sources;

/// <summary>A lookup that no index supports, among the tickets of one session or of none.</summary>
internal sealed record TicketSearch(Guid? SessionId, TicketSearchKind Kind, string Text);

/// <summary>What the text of a <see cref="TicketSearch"/> is.</summary>
internal enum TicketSearchKind
{
    /// <summary>
    /// A name, for which <see cref="SimilarNames"/> or <see cref="ResemblingNames"/> may find others.
    /// </summary>
    LikeName,

    /// <summary>The digits of a ticket number, which may be stored with a prefix or a format.</summary>
    NumberDigits,

    /// <summary>The digits of a booking reference, which may be stored with a format.</summary>
    BookingDigits,

    /// <summary>A key of the metadata. One ticket that has it is enough.</summary>
    MetadataKey,

    /// <summary>A value of the metadata, which may be stored with leading zeros.</summary>
    MetadataValue,
}
