using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>
/// The keys by which a plan has looked for tickets, when those of past sessions were not loaded. If none of those has
/// one of the keys, the plan is the same as with all tickets.
/// </summary>
/// <remarks>A rule that looks beyond the sessions of its rows must add its keys here.</remarks>
public sealed class TicketLookups
{
    private readonly Lock _lock = new();

    public HashSet<Guid> Certificates { get; } = [];

    public HashSet<Guid> Sessions { get; } = [];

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

    /// <summary>Whether the plan depends on something that no key finds.</summary>
    public bool NeedsAllTickets { get; set; }

    /// <summary>It is thread-safe, because the rows of a finished plan look for barcodes as they are saved.</summary>
    internal void AddBarcode(string hash)
    {
        lock (_lock)
        {
            Barcodes.Add(hash);
        }
    }

    /// <summary>Adds the keys that the rows state, and the barcodes that must stay hidden in a preview.</summary>
    internal void AddKeysOf(ImportPlan plan, CertificateSecret secret)
    {
        var context = plan.File.Context;
        foreach (var row in plan.Rows)
        {
            var barcode = row.Incoming.BarcodeCell;
            var paddedForms = SpreadsheetDamage.ListZeroPaddedForms(barcode).Select(secret.HashBarcode);
            Barcodes.UnionWith(paddedForms.Append(row.Barcode).OfType<BarcodeHash>().Select(hash => hash.Value));
            Numbers.UnionWith([row.Key.TicketNumber, PersonKey.NormalizeNumber(barcode)]);
            if (row.SessionId is { } session)
            {
                Sessions.Add(session);
            }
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
    }
}
