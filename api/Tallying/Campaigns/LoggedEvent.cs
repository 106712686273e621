namespace Actors.Api.Tallying;

/// <summary>An event in a campaign's log.</summary>
/// <param name="ReaderId">
/// The reader that first submitted the event: its UUID if the token has the tally.write scope, otherwise its public ID.
/// </param>
/// <param name="ReaderName">The reader's name when the event was received.</param>
/// <param name="Time">The scan time corrected for clock skew. It determines which scan was first.</param>
/// <param name="ReaderTime">The scan time according to the reader's clock.</param>
/// <param name="Type">One of seen, exit, undo, resolve, refused or reorder.</param>
/// <param name="Outcome">The outcome decided when the event was received. It never changes.</param>
/// <param name="Offset">The server clock minus the reader clock when the event was sent, in seconds.</param>
/// <param name="RelatedEventId">
/// For a reorder, the scan that is no longer the first. For an undo or a resolve, the event that it applies to.
/// </param>
/// <param name="WinnerEventId">For a reorder, the scan that is now the first.</param>
/// <param name="Offline">Whether the reader decided the scan locally, without a response from the API.</param>
/// <param name="Gate">The reader's gate when the event was received.</param>
public sealed record LoggedEvent(
    Guid EventId,
    Guid CertificateId,
    Guid ReaderId,
    string ReaderName,
    DateTimeOffset Time,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedTime,
    string Type,
    string Outcome,
    double Offset,
    Guid? RelatedEventId,
    Guid? WinnerEventId,
    bool Offline,
    string? Gate
);
