namespace Actors.Api.Tallying;

/// <summary>One event in an attendee's scan history.</summary>
/// <param name="CertificateId">The attendee's current certificate, or an earlier one that it replaced.</param>
/// <param name="Type">
/// <c>seen</c> (an entry scan), <c>exit</c>, <c>undo</c>, <c>resolve</c>, <c>refused</c>, <c>revoked</c> or
/// <c>moved</c> (an entry transferred to a replacement certificate).
/// </param>
/// <param name="ReaderName">The name of the reader, or an empty string for a staff action.</param>
/// <param name="CanUndo">Whether staff can undo this scan. Only the latest check-in or check-out can be undone.</param>
public sealed record ScanLine(
    Guid EventId,
    Guid CertificateId,
    DateTimeOffset Time,
    DateTimeOffset ReceivedTime,
    string Type,
    string Outcome,
    string ReaderName,
    string? Gate,
    bool Offline,
    bool Undone,
    bool CanUndo
);
