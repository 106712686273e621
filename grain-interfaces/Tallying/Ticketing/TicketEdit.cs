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
/// <param name="Pass">The exact state of the pass. The end of validity is then saved as stated.</param>
/// <param name="Origin">Whether the edit is a decision, which the undo of an earlier import keeps.</param>
/// <param name="Scope">What a ticket without a session is for. A ticket with a session has no scope.</param>
/// <param name="IssuedAt">When a door handed out a new ticket, if that was earlier. A pass's period starts then.</param>
/// <param name="BlockedBy">The origin of a block that is put back. That of a new block follows from the edit's.</param>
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
    Guid? SessionId = null,
    Pass? Pass = null,
    EditOrigin Origin = EditOrigin.Decision,
    SessionScope? Scope = null,
    DateTimeOffset? IssuedAt = null,
    BlockOrigin? BlockedBy = null
)
{
    public const int MaxNoteLength = 200;

    /// <summary>Returns the edit that gives any ticket all the values of this one.</summary>
    public static TicketEdit From(CertificateInfo ticket) =>
        new(
            Type: ticket.Type ?? "",
            Blocked: ticket.Blocked,
            Note: ticket.Note ?? "",
            Barcodes: ticket.Barcodes ?? [],
            Booking: ticket.Booking ?? Booking.None,
            Fields: new(ticket.Data, ticket.Metadata),
            Validity: new(ticket.ValidityStart, ticket.ValidityEnd),
            SessionId: ticket.SessionId ?? Guid.Empty,
            Pass: ticket.Pass ?? Pass.Empty,
            Scope: ticket.Scope,
            BlockedBy: ticket.BlockedBy
        );

    /// <summary>Applies all but the name and the address, which the rules for holders write into the pairs.</summary>
    public CertificateInfo ApplyTo(CertificateInfo ticket)
    {
        var validity = MergeValidity(ticket, new(ticket.ValidityStart, ticket.ValidityEnd));
        return ticket with
        {
            Type = Merge(Type, ticket.Type),
            Blocked = Blocked ?? ticket.Blocked,
            BlockedBy = MergeBlockOrigin(ticket),
            Note = Merge(Note, ticket.Note),
            Barcodes = MergeBarcodes(ticket.Barcodes),
            Booking = Booking == Booking.None ? null : Booking ?? ticket.Booking,
            Data = Fields?.Data ?? ticket.Data,
            Metadata = Fields?.Metadata ?? ticket.Metadata,
            ValidityStart = validity.Start,
            ValidityEnd = validity.End,
            SessionId = MergeSession(ticket.SessionId),
            Scope = MergeSession(ticket.SessionId) is null ? Scope ?? ticket.Scope : SessionScope.NotChosen,
            Pass = Pass ?? ticket.Pass,
            IsAsImported = Origin is EditOrigin.Derived ? ticket.IsAsImported : Origin is EditOrigin.Import,
        };
    }

    /// <summary>Returns whether the edit turns a ticket for one session into one for every session or for any.</summary>
    public bool Widens(CertificateInfo ticket) =>
        ticket.SessionId is not null && SessionId == Guid.Empty && Scope is SessionScope.Every or SessionScope.Any;

    /// <summary>Returns the validity after this edit. That of one session would keep a widened ticket out of the others.</summary>
    public OwnValidity MergeValidity(CertificateInfo ticket, OwnValidity current) =>
        Validity ?? (Widens(ticket) ? new(Start: null, End: null) : current);

    /// <summary>Returns the session that a ticket has after this edit, or null.</summary>
    public Guid? MergeSession(Guid? current) => SessionId == Guid.Empty ? null : SessionId ?? current;

    private static string? Merge(string? stated, string? current) => stated is "" ? null : stated ?? current;

    /// <remarks>A decision takes over the block of an import, but an import does not take over another block.</remarks>
    private BlockOrigin MergeBlockOrigin(CertificateInfo ticket) =>
        Blocked switch
        {
            null => ticket.BlockedBy,
            false => BlockOrigin.Unknown,
            true when Origin is EditOrigin.Import => ticket.Blocked ? ticket.BlockedBy : BlockOrigin.Import,
            true => BlockedBy ?? BlockOrigin.Decision,
        };

    /// <remarks>The same barcodes in another order are no change.</remarks>
    private BarcodeHash[]? MergeBarcodes(BarcodeHash[]? current) =>
        Barcodes switch
        {
            null => current,
            [] => null,
            _ when current is not null && Barcodes.ToHashSet().SetEquals(current) => current,
            _ => [.. Barcodes.Distinct()],
        };
}

/// <summary>A ticket's key-value pairs. Each list has at most 64 pairs, with unique keys.</summary>
/// <param name="Data">The pairs that are encoded in the QR code, with at most 1,400 bytes in total.</param>
/// <param name="Metadata">
/// The pairs that are only stored, with at most 32 KB in total. A reader can read only the keys that it was granted.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-fields")]
public sealed record TicketFields(ImmutableArray<TextPair> Data, ImmutableArray<TextPair> Metadata);
