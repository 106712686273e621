using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>
/// The keys by which a plan has looked for tickets, when only some were loaded. If no other ticket has one of the keys,
/// the plan is the same as with all tickets.
/// </summary>
/// <remarks>A rule that finds tickets by anything but the keys that its row states must add its keys here.</remarks>
public sealed class TicketLookups
{
    private readonly Lock _lock = new();

    public HashSet<Guid> Certificates { get; } = [];

    /// <summary>The sessions that the file lists. Null stands for the rows without one.</summary>
    public HashSet<Guid?> Sessions { get; } = [];

    /// <summary>The sessions in which the plan depends on something that no key or search finds.</summary>
    public HashSet<Guid?> WholeSessions { get; } = [];

    /// <summary>The hashed identities of rows, as a baseline stores them.</summary>
    public HashSet<string> Identities { get; } = [];

    /// <summary>The hashes of barcodes.</summary>
    public HashSet<string> Barcodes { get; } = [];

    /// <summary>See <see cref="PersonKey.TicketNumber"/>.</summary>
    public HashSet<string> Numbers { get; } = [];

    /// <summary>See <see cref="PersonKey.Name"/>.</summary>
    public HashSet<string> Names { get; } = [];

    /// <summary>See <see cref="PersonKey.Email"/>.</summary>
    public HashSet<string> Addresses { get; } = [];

    /// <summary>Like <see cref="Names"/>, but not for past sessions that the file does not list.</summary>
    public HashSet<string> HolderNames { get; } = [];

    /// <summary>Like <see cref="Addresses"/>, but not for past sessions that the file does not list.</summary>
    public HashSet<string> HolderAddresses { get; } = [];

    /// <summary>The IDs of bookings, which are looked for in the same sessions as holders.</summary>
    public HashSet<Guid> Bookings { get; } = [];

    /// <summary>Whether the plan depends on something that no key finds, beyond the sessions of its rows.</summary>
    public bool NeedsAllTickets { get; set; }

    internal HashSet<TicketSearch> Searches { get; } = [];

    internal HashSet<TicketSample> Samples { get; } = [];

    /// <summary>Returns the significant digits of an identifier, with and without a spreadsheet's format.</summary>
    internal static IEnumerable<string> ListDigits(string identifier) =>
        new[] { identifier, FormattedNumbers.Unformat(identifier) }
            .Select(Likeness.GetDigits)
            .Where(digits => digits.Length > 0);

    /// <summary>A rule that only notes what the rules for corrections will compare the unmatched rows with.</summary>
    internal static IEnumerable<PlannedRow> NoteSearchesForCorrections(PlanDraft draft)
    {
        if (draft.Known.Lookups is not { } lookups)
        {
            return [];
        }

        foreach (var row in draft.UnmatchedRows)
        {
            var name = CorrectionPairing.GetName(row);
            if (HolderChangeRules.SplitIntoWords(name).Length > 1 && !name.Any(char.IsDigit))
            {
                lookups.Searches.Add(new(row.SessionId, TicketSearchKind.LikeName, name));
            }

            if (row.Key.Name.Length > 0 && draft.PersonalNumbers.Read(row) is [_, ..] number)
            {
                lookups.Searches.Add(new(row.SessionId, TicketSearchKind.MetadataValue, number));
            }

            // Without a name, a row is compared with every address of the same domain.
            if (name.Length == 0 && row.Key.Email.Length > 0)
            {
                lookups.WholeSessions.Add(row.SessionId);
            }
        }

        return [];
    }

    /// <summary>It is thread-safe, because the rows of a finished plan look for barcodes as they are saved.</summary>
    internal void AddBarcode(string hash)
    {
        lock (_lock)
        {
            Barcodes.Add(hash);
        }
    }

    internal void AddHolderAddress(Guid? sessionId, string address)
    {
        if (address.Length > 0)
        {
            HolderAddresses.Add(address);
        }

        // SQLite's index lowers only ASCII letters.
        if (!Ascii.IsValid(address))
        {
            WholeSessions.Add(sessionId);
        }
    }

    /// <summary>Adds the keys that the rows state, and the barcodes that must stay hidden in a preview.</summary>
    internal void AddKeysOf(ImportPlan plan, EventTickets known)
    {
        var context = plan.File.Context;
        var numbers = known.Tickets.Select(ticket => ticket.Reference).ToHashSet(StringComparer.Ordinal);
        var normalised = numbers.Select(PersonKey.NormalizeNumber).ToHashSet(StringComparer.Ordinal);
        var references = known.Tickets.Select(ticket => ticket.Booking?.Reference ?? "").ToHashSet();
        foreach (var row in plan.Rows)
        {
            AddBarcodes(row, known.Secret);
            AddNumber(row, normalised);
            AddHolder(row);
            AddBooking(row, references, known.Secret);
        }

        // Whether a stored format is meant depends on all other identifiers. See CellFormats.
        if (HasFormats(AttendeeFields.TicketNumber, numbers) || HasFormats(AttendeeFields.BookingReference, references))
        {
            WholeSessions.UnionWith(plan.Rows.Select(row => row.SessionId));
        }

        var matched = plan.Rows.Select(row => row.Ticket).OfType<CertificateInfo>();
        var stored = matched.SelectMany(ticket => ticket.Data.Concat(ticket.Metadata), (_, pair) => pair.Value);
        foreach (var text in context.Table.Rows.SelectMany(ListCells).Concat(stored))
        {
            // The detector adds the hashes that it compares.
            context.Detector.ContainsBarcode(text, ownBarcode: "");
            if (Guid.TryParse(text, out var exported))
            {
                Certificates.Add(exported);
            }
        }

        static IEnumerable<string> ListCells(SheetRow row) => row.Cells.Union(row.ExactCells ?? []);

        bool HasFormats(ImportField field, HashSet<string> identifiers) =>
            context.Table.Columns[field] > 0 && identifiers.Any(FormattedNumbers.IsFormatted);
    }

    /// <summary>Returns an identifier as it is read, as it is written, and as a spreadsheet marks it as text.</summary>
    private static string[] ListSpellings(PlannedRow row, ImportField field, string identifier) =>
        identifier.Length == 0
            ? []
            : [identifier, row.Result.Source[row.Incoming.Context.Table.Columns[field]], $"=\"{identifier}\""];

    private void AddBarcodes(PlannedRow row, CertificateSecret secret)
    {
        var barcode = row.Incoming.BarcodeCell;
        var paddedForms = SpreadsheetDamage.ListZeroPaddedForms(barcode).Select(secret.HashBarcode);
        Barcodes.UnionWith(paddedForms.Append(row.Barcode).OfType<BarcodeHash>().Select(hash => hash.Value));
        Numbers.Add(PersonKey.NormalizeNumber(barcode));
    }

    private void AddNumber(PlannedRow row, HashSet<string> loaded)
    {
        var number = row.Key.TicketNumber;
        Numbers.UnionWith(ListSpellings(row, AttendeeFields.TicketNumber, number));
        if (!loaded.Contains(number))
        {
            AddDigitSearches(row, TicketSearchKind.NumberDigits, number);
        }
    }

    private void AddHolder(PlannedRow row)
    {
        HolderNames.Add(row.Key.Name);
        AddHolderAddress(row.SessionId, row.Key.Email);

        // Such a row can take any booked ticket that has no name and no address.
        if (row is { Key: { Name: "", Email: "" }, HasUniqueKey: false, HasBookingReference: false, Booking: not null })
        {
            WholeSessions.Add(row.SessionId);
        }
    }

    private void AddBooking(PlannedRow row, HashSet<string> loaded, CertificateSecret secret)
    {
        if (row.Booking is not { } booking)
        {
            return;
        }

        HolderNames.Add(NameKey.From(booking.BuyerName));
        var variants = ListSpellings(row, AttendeeFields.BookingReference, booking.Reference)
            .Append("")
            .Select(reference => BookingRules.Create(secret, reference, booking.BuyerName, booking.BuyerEmail));
        Bookings.UnionWith(variants.Append(booking).OfType<Booking>().Select(variant => variant.Id));
        if (!loaded.Contains(booking.Reference) && !booking.Reference.Any(char.IsLetter))
        {
            AddDigitSearches(row, TicketSearchKind.BookingDigits, booking.Reference);
        }
    }

    private void AddDigitSearches(PlannedRow row, TicketSearchKind kind, string identifier) =>
        Searches.UnionWith(ListDigits(identifier).Select(digits => new TicketSearch(row.SessionId, kind, digits)));
}
