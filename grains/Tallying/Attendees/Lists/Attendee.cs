namespace Actors.Tallying.Attendees;

/// <summary>The holder of a certificate, with the scan history from which their attendance is derived.</summary>
/// <param name="Rows">The log rows of this certificate and of the certificates that it replaced, oldest first.</param>
public sealed record Attendee(CertificateInfo Certificate, IReadOnlyList<TallyRow> Rows)
{
    public const string NameField = "name";
    public const string EmailField = "email";
    public const string ReferenceField = "reference";

    // These keys belong to the metadata, so they are not part of the QR code.
    public const string GivenNameField = "given_name";
    public const string SurnameField = "family_name";
    public const string CompanyField = "company";
    public const string LatinNameField = "latin_name";

    /// <summary>
    /// The maximum length of <see cref="SearchKey"/>. The search key is stored in a PostgreSQL index together with the
    /// name, and PostgreSQL limits the size of an index row.
    /// </summary>
    private const int MaxSearchKeyLength = 600;

    // The data keys that can hold a name. Keep both lists in sync with web/src/reader/attendee-name.ts.
    private static readonly string[] s_nameKeys =
    [
        NameField,
        "nom complet",
        "full name",
        "fullname",
        "display_name",
        "nom",
        "last_name",
        "title",
        "titre",
    ];
    private static readonly string[] s_givenNameKeys =
    [
        "prénom",
        "prenom",
        "first_name",
        "firstname",
        "given_name",
        "given name",
    ];

    public string Name => GetDisplayName(Certificate.Id, Certificate.Data, Certificate.Booking?.BuyerName);

    public string? Email => FindField(Certificate.Metadata, EmailField);

    /// <inheritdoc cref="GetRecipient"/>
    public string Recipient => GetRecipient(Email, Certificate.Booking);

    public string? Reference => FindField(Certificate.Metadata, ReferenceField);

    public string? Company => FindField(Certificate.Metadata, CompanyField);

    /// <summary>
    /// The text that attendee searches match against: the normalized data and metadata values, as many as fit in
    /// <see cref="MaxSearchKeyLength"/>.
    /// </summary>
    public string SearchKey =>
        new[] { Name, Email, Reference }
            .Concat(
                Certificate.Booking is { } booking ? [booking.Reference, booking.BuyerEmail, booking.BuyerName] : []
            )
            .Concat(Certificate.Data.Concat(Certificate.Metadata).Select(pair => pair.Value))
            .OfType<string>()
            .Select(text => ColumnText.Truncate(NameKey.From(text)))
            .Distinct()
            .Aggregate((keys, key) => keys.Length + key.Length < MaxSearchKeyLength ? $"{keys} {key}" : keys);

    public AttendeeHistory History { get; } = new(Rows);

    /// <summary>The check-in state of the current certificate.</summary>
    public AdmissionState State => History.GetState(Certificate.Id);

    /// <summary>The attendee's first check-in in any zone, or null if they never checked in.</summary>
    public FirstScan? FirstEntry => History.GetEntries(Certificate.Id).MinBy(entry => entry.Scan.Time)?.Scan;

    /// <summary>Returns one of <see cref="AttendeeStatuses"/>. An attendee in any zone is inside.</summary>
    public string GetStatus(DateTimeOffset now)
    {
        if (State.Zones.Any(visit => visit.IsInsideAt(now)))
        {
            return AttendeeStatuses.Inside;
        }

        if (Certificate.Revoked)
        {
            return AttendeeStatuses.Revoked;
        }

        if (FirstEntry is not null)
        {
            return AttendeeStatuses.Left;
        }

        return Certificate.Blocked ? AttendeeStatuses.Blocked : AttendeeStatuses.Expected;
    }

    /// <summary>The name to show: the attendee's, otherwise the buyer's, otherwise the masked UUID.</summary>
    internal static string GetDisplayName(Guid certificate, ImmutableArray<TextPair> data, string? buyerName = null) =>
        FindName(data) ?? (buyerName is { Length: > 0 } ? buyerName : new MaskedUuid(certificate).ToString());

    /// <summary>The address that gets the ticket: the attendee's, otherwise the buyer's, otherwise empty.</summary>
    public static string GetRecipient(string? email, Booking? booking) =>
        string.IsNullOrEmpty(email) ? booking?.BuyerEmail ?? "" : email;

    /// <summary>
    /// Builds a name from data fields such as <c>name</c> and <c>first_name</c>. Without such fields, returns the first
    /// data value other than the category, or null if there is none.
    /// </summary>
    public static string? FindName(ImmutableArray<TextPair> data)
    {
        data = data.RemoveAll(pair => string.IsNullOrWhiteSpace(pair.Value));
        var given = FindField(data, s_givenNameKeys);
        var family = FindField(data, s_nameKeys);
        if (given is null && family is null)
        {
            return data.FirstOrDefault(pair => pair.Key != Holder.CategoryField)?.Value;
        }

        return $"{given} {family}".Trim();
    }

    /// <summary>Sets the name, and removes the given name that <see cref="FindName"/> would put before it.</summary>
    internal static ImmutableArray<TextPair> WithName(ImmutableArray<TextPair> data, string name) =>
        Holder.SetField(
            data.RemoveAll(pair => s_givenNameKeys.Contains(pair.Key.Trim(), StringComparer.OrdinalIgnoreCase)),
            NameField,
            name
        );

    /// <summary>Returns the value of the first key that a field has. An import calls this often for each row.</summary>
    private static string? FindField(ImmutableArray<TextPair> pairs, params ReadOnlySpan<string> keys)
    {
        foreach (var key in keys)
        {
            foreach (var pair in pairs)
            {
                if (key.Equals(pair.Key.Trim(), StringComparison.OrdinalIgnoreCase))
                {
                    return pair.Value;
                }
            }
        }

        return null;
    }
}
