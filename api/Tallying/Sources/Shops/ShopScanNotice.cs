namespace Actors.Api.Tallying.Sources;

/// <summary>A scan or an undo that the shop has not accepted.</summary>
/// <param name="Id">The scan's ID.</param>
/// <param name="OrderCode">Null if the attendee was erased.</param>
public sealed record ShopScanNotice(
    Guid Id,
    Guid CertificateId,
    string? OrderCode,
    bool IsExit,
    DateTimeOffset Time,
    ShopNotice Problem
);
