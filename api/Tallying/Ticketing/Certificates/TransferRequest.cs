namespace Actors.Api.Tallying.Ticketing;

/// <summary>The person who takes over a ticket.</summary>
/// <param name="Data">The fields in the QR code. They must include a name, usually as <c>name</c>.</param>
/// <param name="Metadata">The fields for staff, such as <c>email</c>, or null for none.</param>
public sealed record TransferRequest(
    IReadOnlyDictionary<string, string?>? Data = null,
    IReadOnlyDictionary<string, string?>? Metadata = null
);
