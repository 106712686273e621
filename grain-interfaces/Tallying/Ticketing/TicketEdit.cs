namespace Actors.Tallying;

/// <summary>What to set on a ticket. A property that is null keeps its value, and an empty one removes it.</summary>
/// <param name="Type">The ID of the ticket type.</param>
/// <param name="Note">The text that the door must confirm.</param>
/// <param name="Barcodes">All barcodes of other ticket shops.</param>
/// <param name="Booking">The booking, or <see cref="Booking.None"/> to leave the current one.</param>
/// <param name="Name">The holder's full name.</param>
/// <param name="Email">The holder's own address.</param>
/// <param name="Fields">
/// All data and metadata, for a source that chooses its own keys. The name and the address are applied afterwards.
/// </param>
/// <param name="Expected">The content that the edit was decided on. It is rejected if that has changed.</param>
/// <param name="ExpectedValidity">For a change, the same check of the validity alone.</param>
/// <param name="SessionId">
/// The session, or <see cref="Guid.Empty"/> to leave it. A session's validity overrides any that is stated.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-edit")]
public sealed record TicketEdit(
    string? Type = null,
    bool? Blocked = null,
    string? Note = null,
    BarcodeHash[]? Barcodes = null,
    Booking? Booking = null,
    string? Name = null,
    string? Email = null,
    TicketFields? Fields = null,
    OwnValidity? Validity = null,
    CertificateContent? Expected = null,
    OwnValidity? ExpectedValidity = null,
    Guid? SessionId = null
);

/// <summary>A ticket's key-value pairs. See <see cref="SaveCertificate"/> for their limits.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-fields")]
public sealed record TicketFields(ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata);
