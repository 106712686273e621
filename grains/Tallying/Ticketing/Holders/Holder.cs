namespace Actors.Tallying.Ticketing;

/// <summary>
/// A certificate with the attendee's details, for use in imports, badges and emails. Missing details are empty strings.
/// </summary>
/// <param name="Code">The short code, formatted for printing.</param>
/// <param name="Change">
/// A number that increases whenever the certificate changes. It is the cursor for listing changed certificates.
/// </param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Barcodes">The barcodes of other ticket shops, or null if there are none.</param>
/// <param name="IsWalkIn">Whether a reader added the certificate at the door, or the lost one that it replaces.</param>
/// <param name="Blocked">Whether the certificate is refused at every door until it is unblocked.</param>
/// <param name="Erased">Whether the personal data and the QR code have been erased.</param>
/// <param name="Booking">The booking that the certificate belongs to, or null.</param>
/// <param name="SessionId">The session that the ticket is for, or null.</param>
public sealed record Holder(
    Guid Id,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    bool Revoked,
    string Code,
    string QrText,
    long Change,
    string? Type = null,
    BarcodeHash[]? Barcodes = null,
    bool IsWalkIn = false,
    bool Blocked = false,
    bool Erased = false,
    Booking? Booking = null,
    Guid? SessionId = null
)
{
    public const string CategoryField = "category";
    public const string ReferenceField = "reference";

    /// <summary>See <see cref="CertificateInfo.Lineage"/>.</summary>
    public TicketLineage? Lineage { get; init; }

    /// <inheritdoc cref="CertificateInfo.TicketId"/>
    public Guid TicketId => Lineage?.TicketId ?? Id;

    /// <inheritdoc cref="CertificateInfo.HolderId"/>
    public Guid HolderId => Lineage?.HolderId ?? Id;

    /// <summary>See <see cref="CertificateInfo.Deleted"/>.</summary>
    public bool Deleted { get; init; }

    /// <summary>Whether someone with only the desk role issued it, or the lost certificate that it replaces.</summary>
    public bool IsFromDesk { get; init; }

    /// <summary>When the ticket's session starts and ends, or null if it has none.</summary>
    public TimeWindow? SessionTimes { get; init; }

    public CertificateContent Content => new(Data, Metadata, ValidityStart, ValidityEnd);

    /// <summary>Whether the ticket may be handed to its attendee, in an email or on a badge.</summary>
    public bool CanBeIssued => !Revoked && !Blocked && !Erased;

    /// <inheritdoc cref="TicketHolder.GetDisplayName"/>
    public string Name => ReadHolder().GetDisplayName(Id, Booking?.BuyerName);

    public string NameOrEmpty => PersonName.Full;

    public PersonName PersonName => ReadHolder().Name;

    public string Company => ReadHolder().Company;

    /// <summary>The spelling in Latin letters that the attendee gave for a name in another script.</summary>
    public string LatinName => ReadHolder().LatinName;

    public string Category => Data.GetField(CategoryField);

    public string Email => ReadHolder().Email;

    /// <inheritdoc cref="TicketHolder.GetRecipient"/>
    public string Recipient => TicketHolder.GetRecipient(Email, Booking);

    public string Reference => Metadata.GetField(ReferenceField);

    public TicketValidity GetValidity(EntryRules rules) =>
        new(rules, rules.FindType(Type), ValidityStart, ValidityEnd) { Session = SessionTimes };

    /// <summary>
    /// Returns the ticket as a transfer passes it on. Only the category and the ticket number remain of its fields,
    /// because any other could describe the former holder.
    /// </summary>
    public Holder WithoutPerson() =>
        this with
        {
            Data = SetField([], CategoryField, Category),
            Metadata = SetField([], ReferenceField, Reference),
        };

    /// <summary>
    /// Returns a copy of the fields in which one field is added or updated. An empty value removes the field.
    /// </summary>
    public static ImmutableArray<TextPair> SetField(ImmutableArray<TextPair> entries, string key, string value)
    {
        if (value.Length == 0)
        {
            return entries.RemoveAll(entry => entry.Key == key);
        }

        var index = entries.IndexOfKey(key);
        var updated = new TextPair(key, value);
        return index < 0 ? entries.Add(updated) : entries.SetItem(index, updated);
    }

    private TicketHolder ReadHolder() => TicketHolder.Read(Data, Metadata);
}
