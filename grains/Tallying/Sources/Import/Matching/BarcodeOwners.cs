namespace Actors.Tallying.Sources;

/// <summary>Finds the certificate that has the barcode of each row, even of a row that is refused.</summary>
internal sealed class BarcodeOwners
{
    private readonly TicketIndex _tickets;
    private readonly CertificateSecret _secret;
    private readonly ILookup<string, CertificateInfo> _byHash;
    private readonly Dictionary<string, CertificateInfo> _byNumber;
    private readonly HashSet<string> _hashesNotInFile;
    private readonly BarcodeOwner?[] _byPosition;
    private readonly HashSet<Guid> _listed;

    public BarcodeOwners(IReadOnlyList<PlannedRow> allRows, TicketIndex tickets, CertificateSecret secret)
    {
        _tickets = tickets;
        _secret = secret;
        _byHash = tickets
            .Candidates.SelectMany(ticket => ticket.Barcodes ?? [], (ticket, barcode) => (ticket, barcode))
            .ToLookup(pair => pair.barcode.Value, pair => pair.ticket);

        // An earlier import may have used the barcode as the ticket number. Prefer a certificate that was replaced: it
        // is revoked and so keeps that clear copy, which must not become a valid barcode of its replacement.
        _byNumber = tickets
            .Candidates.Where(ticket =>
                !TicketIndex.HasBarcode(ticket) && tickets.GetKey(ticket).TicketNumber.Length > 0
            )
            .OrderByDescending(tickets.IsReplaced)
            .DistinctBy(ticket => tickets.GetKey(ticket).TicketNumber)
            .ToDictionary(ticket => tickets.GetKey(ticket).TicketNumber);
        _hashesNotInFile = _byHash.Select(group => group.Key).ToHashSet(StringComparer.Ordinal);
        _hashesNotInFile.ExceptWith(allRows.Select(row => row.Barcode?.Value).OfType<string>());
        _byPosition = [.. allRows.Select(Search)];
        _listed = [.. _byPosition.OfType<BarcodeOwner>().Select(owner => tickets.GetLatest(owner.Ticket).Id)];
    }

    public BarcodeOwner? Find(PlannedRow row) => _byPosition[row.Position];

    /// <summary>Returns whether the file has a ticket's barcode. No row with another barcode may take it.</summary>
    public bool IsListed(CertificateInfo ticket) => _listed.Contains(ticket.Id);

    private static bool MayBeSameAttendee(PersonKey row, PersonKey known) =>
        row.Identity == known.Identity || row.Name == known.Name || row.Name.Length == 0 || known.Name.Length == 0;

    private BarcodeOwner? Search(PlannedRow row)
    {
        if (row.Barcode is not { } hash)
        {
            return null;
        }

        if (_byHash[hash.Value].FirstOrDefault() is { } exact)
        {
            return new(exact);
        }

        if (_hashesNotInFile.Count > 0 && FindWithLeadingZeros(row) is { } padded)
        {
            return new(padded, HasLeadingZeros: true);
        }

        return FindByTicketNumber(row) is { } numbered ? new(numbered) : null;
    }

    private CertificateInfo? FindWithLeadingZeros(PlannedRow row) =>
        SpreadsheetDamage
            .ListZeroPaddedForms(row.Incoming.BarcodeCell)
            .Select(padded => _secret.HashBarcode(padded).Value)
            .Where(_hashesNotInFile.Contains)
            .SelectMany(hash => _byHash[hash])
            .FirstOrDefault(ticket => MayBeSameAttendee(row.Key, _tickets.GetKey(ticket)));

    private CertificateInfo? FindByTicketNumber(PlannedRow row)
    {
        var barcode = row.Incoming.BarcodeCell;
        if (!_byNumber.TryGetValue(PersonKey.NormalizeNumber(barcode), out var found))
        {
            return null;
        }

        // A short barcode can equal the real ticket number of another attendee by chance.
        var isCoincidence =
            barcode.Length < BarcodeDetector.MinDistinctiveLength && row.Key.Name != _tickets.GetKey(found).Name;
        return isCoincidence ? null : found;
    }
}

/// <param name="HasLeadingZeros">Whether the stored barcode begins with zeros that the row has lost.</param>
internal sealed record BarcodeOwner(CertificateInfo Ticket, bool HasLeadingZeros = false);
