using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Describes how a file differs from the attendee list.</summary>
/// <param name="mayShowTickets">Whether the caller may see the tickets' current values.</param>
internal sealed class ImportDifferences(
    ImportContext context,
    EntryRules rules,
    IReadOnlyDictionary<Guid, EventSession> sessions,
    IReadOnlyDictionary<Guid, ImmutableArray<TextPair>> answers,
    bool mayShowTickets
)
{
    /// <summary>Returns the old and new values of a row that changes its ticket.</summary>
    public IEnumerable<ImportChange> ListChanges(PlannedRow row)
    {
        if (row.Result.Outcome is not (ImportOutcome.Updated or ImportOutcome.Transferred))
        {
            yield break;
        }

        var changed = row.ListValues()
            .Select(value => value.Current.Length > 0 ? value : value with { Current = FindAnswer(row, value.Key) })
            .Where(value => value.InFile != value.Current && !row.KeptValues.Contains(value.Key));
        foreach (var value in changed)
        {
            yield return new(
                value.Label,
                FormatCurrent(row, value.Key, value.Current),
                Format(row, value.Key, value.InFile)
            );
        }

        if (row.RemovedBarcode is not null)
        {
            yield return new(AttendeeFields.Barcode.Label, "••••", "");
        }

        if (row.SetsBarcode)
        {
            yield return new(
                AttendeeFields.Barcode.Label,
                row.ReplacesBarcode ? "••••" : "",
                ImportTable.Mask(row.Incoming.BarcodeCell)
            );
        }
    }

    /// <summary>Warns if a ticket keeps a type although its label has none, or loses a zone with its new type.</summary>
    public ImportProblem? FindTypeWarning(PlannedRow row)
    {
        if (
            context.Table.Columns[AttendeeFields.Type] == 0
            || row.Ticket?.Type is not { } current
            || row.KeptValues.Contains(ImportedValue.TypeKey)
        )
        {
            return null;
        }

        var next = row.Type?.Id;
        if (next is null && !row.HasEmptyCell(AttendeeFields.Type))
        {
            var kept = Translatable(
                "This row has no ticket type, so the ticket keeps “{type}”. To remove it, edit the attendee.",
                FormatCurrent(row, ImportedValue.TypeKey, current)
            );
            return new("type_kept", kept);
        }

        var lost = rules
            .Zones.Where(zone =>
                zone.Types is { } types && types.Contains(current) && (next is null || !types.Contains(next))
            )
            .Select(zone =>
                zone is { Id: Zone.MainId, Name: null } ? Translatable("Main entrance") : Verbatim(zone.Name ?? zone.Id)
            )
            .Select(name =>
                Translatable("The ticket loses access to “{zone}”, whose entry rules do not admit the new type.", name)
            )
            .ToList();
        return lost.Count == 0 ? null : new("access_lost", JoinSentences(lost));
    }

    /// <summary>Returns those of the tickets that the file does not mention.</summary>
    /// <remarks>
    /// A row that is refused or hidden still mentions its attendee, who must not be revoked. A row that the user's
    /// filter leaves out does not, because it often stands for a cancellation.
    /// </remarks>
    public static List<CertificateInfo> ListMissing(IReadOnlyList<PlannedRow> rows, List<CertificateInfo> tickets)
    {
        var matched = rows.Select(row => row.CertificateId).ToHashSet();
        var unmatched = rows.Where(row =>
            row.CertificateId == Guid.Empty && row.Incoming is { Quantity: not 0, SkipMark: not RowMark.LeftOut }
        );
        var mentions = unmatched
            .SelectMany(row => ListKeys(row.Key).Append(row.Barcode?.Value ?? ""))
            .Where(key => key.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        return tickets.FindAll(ticket => !matched.Contains(ticket.Id) && !IsMentioned(ticket));

        bool IsMentioned(CertificateInfo ticket) =>
            mentions.Count > 0
            && mentions.Overlaps(
                ListKeys(PersonKey.From(ticket)).Concat((ticket.Barcodes ?? []).Select(barcode => barcode.Value))
            );
    }

    public ExistingRecord Describe(CertificateInfo ticket, PersonalNumbers numbers) =>
        new(
            ticket.Id,
            Hide(ticket.Name),
            ImportRow.JoinDetails(
                FormatSession(ticket.SessionId),
                Hide(ticket.Recipient),
                Hide(ticket.Reference),
                Hide(numbers.Describe(ticket))
            )
        );

    private static string[] ListKeys(PersonKey key) => [key.TicketNumber, key.Email, key.Name];

    /// <summary>As in the export, an answer from sign-up stands in for an empty field of the same name.</summary>
    private string FindAnswer(PlannedRow row, string key)
    {
        var given = answers.GetValueOrDefault(row.Ticket?.Booking?.Id ?? Guid.Empty, []);
        var answer = given.FirstOrDefault(pair =>
            ImportedValue.GetMetadataKey(pair.Key).Equals(key, StringComparison.OrdinalIgnoreCase)
        );
        return answer?.Value ?? "";
    }

    private string? FormatSession(Guid? id) =>
        sessions.TryGetValue(id ?? Guid.Empty, out var session) ? SessionTexts.FormatCell(session, context.Zone) : null;

    private string Hide(string text) =>
        context.Detector.ContainsBarcode(text, ownBarcode: "") ? "••••" : ColumnText.Truncate(text);

    public string FormatCurrent(PlannedRow row, string key, string value) =>
        mayShowTickets ? Format(row, key, value) : "…";

    public string Format(PlannedRow row, string key, string value) =>
        key switch
        {
            _ when value.Length == 0 => "",
            ImportedValue.TypeKey => (row.Type?.Id == value ? row.Type : rules.FindType(value))?.Name ?? value,
            ImportedValue.SessionKey when sessions.TryGetValue(Guid.Parse(value), out var session) =>
                SessionTexts.FormatCell(session, context.Zone),
            _ => ImportedValue.Format(key, value, context.Zone),
        };
}
