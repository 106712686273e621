namespace Actors.Api.Tallying;

/// <summary>An event in a campaign's scan log, such as an entry, an exit or an undo.</summary>
/// <param name="ReaderId">
/// The reader that first uploaded the event. This is the reader's UUID if the caller's token has the tally.write scope,
/// and its public ID otherwise.
/// </param>
/// <param name="ReaderName">The reader's name when the event was received.</param>
/// <param name="Time">The scan time corrected for clock skew. It determines which scan was first.</param>
/// <param name="ReaderTime">The scan time according to the reader's clock.</param>
/// <param name="Type">
/// <c>seen</c> (an entry scan), <c>exit</c>, <c>undo</c>, <c>resolve</c> (a conflict was resolved), <c>refused</c> or
/// <c>reorder</c> (an earlier scan was uploaded late and became the first scan).
/// </param>
/// <param name="Outcome">The outcome decided when the event was received. It never changes.</param>
/// <param name="Offset">How far the reader's clock was behind when the event was uploaded, in seconds.</param>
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
