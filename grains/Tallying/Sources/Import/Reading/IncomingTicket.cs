using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>What a row of a file says about a ticket. A missing text is an empty string.</summary>
public sealed record IncomingTicket
{
    public required ImportContext Context { get; init; }

    /// <summary>The row as the user sees it, with the problems that reading has found.</summary>
    public required ImportRow Result { get; init; }

    public required RowStatus Status { get; init; }

    /// <summary>The mark for which the row is skipped, if there is one.</summary>
    public RowMark SkipMark { get; init; }

    public required PersonKey Key { get; init; }

    public required PersonName Name { get; init; }

    /// <summary>The attendee's address. Without one, <see cref="Key"/> has the buyer's.</summary>
    public required string OwnEmail { get; init; }

    public required string Category { get; init; }

    /// <summary>Where the row has the metadata to store.</summary>
    internal MetadataColumns? MetadataColumns { get; init; }

    /// <summary>The metadata of a row with an omitted cell. Any other is read again, which saves memory.</summary>
    internal ImmutableArray<TextPair> ScreenedMetadata { get; init; }

    /// <summary>The metadata to store, other than the parts of the name. An empty value removes its field.</summary>
    public ImmutableArray<TextPair> ListMetadata() =>
        HasOmittedCell
            ? ScreenedMetadata
            : MetadataColumns!.Read(new(Context, Result.Source, isScreened: true), OwnEmail);

    public DateTimeOffset? ValidityStart { get; init; }

    public DateTimeOffset? ValidityEnd { get; init; }

    /// <summary>Whether the row says that there is no end. An empty cell leaves that to the ticket's type.</summary>
    public bool IsEndless { get; init; }

    /// <summary>Whether the row has the end as the campaign's own export wrote it.</summary>
    public bool RepeatsEnd { get; init; }

    /// <summary>The row's ticket type, or null if it states none.</summary>
    public TicketType? Type { get; init; }

    /// <summary>The row's session, or null to keep the ticket's current one.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>The answer for a file that names no session.</summary>
    public SessionScope Scope { get; init; }

    /// <summary>The ticket from which the row was exported, or null.</summary>
    public CertificateInfo? ExportedTicket { get; init; }

    /// <summary>The booking as the file has it, or null.</summary>
    public Booking? Booking { get; init; }

    /// <summary>The hash of the row's barcode, or null if it has no valid one.</summary>
    public BarcodeHash? Barcode { get; init; }

    /// <summary>The barcode with collapsed white space, as it would appear in another cell. It is a secret.</summary>
    public required string BarcodeCell { get; init; }

    /// <summary>The number of tickets that the row asks for, or null if no quantity applies.</summary>
    public int? Quantity { get; init; }

    /// <summary>Whether a cell outside the barcode column was left out because it contains a barcode.</summary>
    public bool HasOmittedCell { get; init; }

    /// <summary>The warnings that apply only if the row is imported.</summary>
    public ImmutableArray<ImportProblem> CellWarnings { get; init; } = [];

    public int Line => Result.Source.Line;

    public TicketOwner Owner => new(Name.Full, OwnEmail, Booking);

    /// <summary>Whether the row stands for a ticket, valid or not.</summary>
    public bool TakesPart => Status is not (RowStatus.Skipped or RowStatus.Undecided) && Quantity is not 0;

    /// <summary>Whether the file lists the ticket as valid, and not as cancelled or unpaid, for example.</summary>
    public bool IsValid => Status is RowStatus.Valid;

    /// <summary>Whether the row has a barcode, ticket number or UUID, which no other ticket can have.</summary>
    public bool HasUniqueKey => Barcode is not null || Key.TicketNumber.Length > 0 || ExportedTicket is not null;

    /// <summary>
    /// What tells rows apart if they have no ticket numbers or barcodes. The same person in another order or session
    /// has another ticket, and nameless tickets differ only in their type.
    /// </summary>
    public string IdentityWithoutNumber =>
        Booking switch
        {
            not null when Key.Name.Length == 0 => GetNamelessIdentity(Key.Email),
            { Reference: not "" } booking => AddSession($"{booking.Id}\n{Key.Email}\n{Key.Name}"),
            _ => AddSession((Key with { TicketNumber = "" }).Identity),
        };

    /// <summary>Returns the identity of a nameless row with this row's booking and type.</summary>
    public string GetNamelessIdentity(string email) =>
        AddSession($"{Booking?.Id}\n{email.ToLowerInvariant()}\n\n{Type?.Id}");

    /// <summary>Limits an identity to the row's session, if it has one.</summary>
    public string AddSession(string identity) => SessionId is { } id ? $"{identity}\nsession {id}" : identity;
}
