using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>What all rows of one attendee import share.</summary>
internal sealed record ImportContext(
    ImportTable Table,
    TimeZoneInfo Zone,
    RowScreening Screening,
    TicketTypeMatcher Types,
    BarcodeDetector Detector,
    CertificateSecret Secret
)
{
    public required NameColumns Names { get; init; }

    public required ExportedTickets Exported { get; init; }
}
