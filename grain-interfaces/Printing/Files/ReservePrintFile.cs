namespace Actors.Printing;

/// <summary>A request to reserve a PIN for a file before its content is uploaded.</summary>
/// <param name="Id">The file's ID. The caller generates it, so that the request can be retried.</param>
/// <param name="Source">The name of the client application, or an empty string.</param>
/// <param name="Member">The owner, or null if the file has none.</param>
/// <param name="IsGuest">Whether a guest sends the file. It then has no owner.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.reserve")]
public sealed record ReservePrintFile(
    Guid Id,
    string Name,
    string Source,
    PrintOwner? Member,
    PrintOptions Options,
    bool IsGuest = false
);
