using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>An incoming ticket, and what has been decided about it. A rule returns a changed copy.</summary>
/// <param name="Position">The row's index in <see cref="ImportPlan.Rows"/>.</param>
public sealed record PlannedRow(int Position, IncomingTicket Incoming)
{
    /// <summary>The outcome and the warnings, as the user sees them.</summary>
    public ImportRow Result { get; init; } = Incoming.Result;

    /// <summary>The UUID of the existing or new certificate. It is empty if the row gets neither.</summary>
    public Guid CertificateId { get; init; }

    /// <summary>The attendee's existing certificate, or null if there is none.</summary>
    public CertificateInfo? Ticket { get; init; }

    /// <summary>The difference between the balance of a new card and the allowance of its type.</summary>
    public int OpeningEntries { get; init; }

    /// <summary>Whether the barcode belongs to a ticket that staff replaced as lost. It must stay invalid.</summary>
    public bool IsBarcodeLost { get; init; }

    /// <summary>Tells apart the rows that have this <see cref="IdentityWithoutNumber"/> and no unique key.</summary>
    internal int Occurrence { get; init; }

    /// <summary>Whether only the name links the row to its ticket, which may come from another list.</summary>
    internal bool MayBeNamesake { get; init; }

    /// <summary>Whether the barcode is the certificate's, without its leading zeros. The stored one is kept.</summary>
    internal bool HasLostLeadingZeros { get; init; }

    /// <summary>Whether the row gives the ticket to another person, who gets a new certificate.</summary>
    internal bool IsTransfer { get; init; }

    /// <summary>Whether a question has settled if the row names the ticket's holder or another person.</summary>
    internal bool IsHolderDecided { get; init; }

    /// <summary>Whether the import unblocks the ticket.</summary>
    internal bool LiftsBlock { get; init; }

    /// <summary>The barcode that the last import read where the cell is now empty, or null.</summary>
    internal BarcodeHash? RemovedBarcode { get; init; }

    internal MatchEvidence Evidence { get; init; }

    /// <summary>The keys of the <see cref="ListValues">values</see> that the ticket keeps despite the file.</summary>
    internal ImmutableHashSet<string> KeptValues { get; init; } = [];

    /// <summary>What the user has chosen for a row without a session.</summary>
    internal SessionScope Scope { get; init; } = Incoming.Scope;

    /// <summary>Whether the ticket gets <see cref="Scope"/>, because nothing has been chosen for it yet.</summary>
    internal bool SetsScope =>
        Scope is not SessionScope.NotChosen && Ticket is null or { SessionId: null, Scope: SessionScope.NotChosen };

    public int Line => Incoming.Line;

    public PersonKey Key => Incoming.Key;

    public BarcodeHash? Barcode => Incoming.Barcode;

    internal TicketType? Type => Incoming.Type;

    internal Guid? SessionId => Incoming.SessionId;

    /// <summary>Whether the import puts the ticket into a session that it is not in yet.</summary>
    internal bool JoinsSession =>
        SessionId is not null && SessionId != Ticket?.SessionId && !KeptValues.Contains(ImportedValue.SessionKey);

    internal Booking? Booking => Incoming.Booking;

    internal bool IsValid => Incoming.IsValid;

    internal bool HasUniqueKey => Incoming.HasUniqueKey;

    internal bool HasBookingReference => Booking is { Reference: not "" };

    internal bool IsNamedInBooking => !HasUniqueKey && Key.Name.Length > 0 && HasBookingReference;

    internal string IdentityWithoutNumber => Incoming.IdentityWithoutNumber;

    /// <summary>The text that identifies the ticket. Rows with different barcodes are different tickets.</summary>
    public string Identity
    {
        get
        {
            if (Barcode is not null)
            {
                return GetIdentity(Barcode);
            }

            if (Incoming.ExportedTicket is not null && Key.TicketNumber.Length == 0)
            {
                return $"uuid\n\n{Incoming.ExportedTicket.Id}";
            }

            return HasUniqueKey ? Key.Identity : AddOccurrence(IdentityWithoutNumber, Occurrence);
        }
    }

    /// <summary>Whether the row has not been refused, and still has no ticket.</summary>
    internal bool IsUnmatched => Ticket is null && Result.Problem is null;

    /// <summary>Whether the match holds even if the ticket has another number, name or address than the row.</summary>
    internal bool IsMatchCertain =>
        Evidence
            is MatchEvidence.Barcode
                or MatchEvidence.ExportedUuid
                or MatchEvidence.PersonalNumber
                or MatchEvidence.LastImport
                or MatchEvidence.Booking
                or MatchEvidence.Answer;

    /// <summary>Whether the import gives the certificate a barcode that it does not have yet.</summary>
    internal bool SetsBarcode =>
        Barcode is not null && !IsBarcodeLost && !HasLostLeadingZeros && Ticket?.Barcodes?.Contains(Barcode) != true;

    internal bool ReplacesBarcode => SetsBarcode && Ticket?.Barcodes is { Length: > 0 };

    /// <summary>The valid barcodes that the row lists. A transfer passes on only these.</summary>
    internal BarcodeHash[] ListedBarcodes
    {
        get
        {
            if (Barcode is null || IsBarcodeLost)
            {
                return [];
            }

            return HasLostLeadingZeros ? Ticket?.Barcodes ?? [] : [Barcode];
        }
    }

    /// <summary>Whether the ticket has the row's name after the import.</summary>
    internal bool TakesName => Incoming.Name.Full.Length > 0 && !KeptValues.Contains(ImportedValue.NameKey);

    /// <summary>The name on the existing certificate, or an empty string.</summary>
    internal string CurrentName => new RowMerge(this).CurrentName;

    /// <summary>Whether the row's ticket is valid after the import.</summary>
    public bool IsImported =>
        IsValid
        && Result.Outcome
            is ImportOutcome.New
                or ImportOutcome.Updated
                or ImportOutcome.Transferred
                or ImportOutcome.Unchanged;

    /// <summary>Whether the next import compares the ticket with this row.</summary>
    public bool BecomesBaseline =>
        Result.Outcome
            is ImportOutcome.New
                or ImportOutcome.Updated
                or ImportOutcome.Transferred
                or ImportOutcome.Unchanged
                or ImportOutcome.Blocked
                or ImportOutcome.Revoked;

    /// <summary>What the import does to the existing ticket.</summary>
    public ImportAction Action =>
        Result.Outcome switch
        {
            ImportOutcome.Updated => ImportAction.Update,
            ImportOutcome.Blocked => ImportAction.Block,
            ImportOutcome.Revoked => ImportAction.Revoke,
            ImportOutcome.Transferred => ImportAction.Transfer,
            _ => ImportAction.Match,
        };

    public static string AddOccurrence(string identity, int occurrence) =>
        occurrence == 0 ? identity : $"{identity}\n{occurrence}";

    internal static string GetIdentity(BarcodeHash barcode) => $"barcode\n\n{barcode.Value}";

    /// <summary>Returns whether the row has an empty cell for a field. A missing column is not an empty cell.</summary>
    internal bool HasEmptyCell(ImportField field) =>
        Incoming.Context.Table.Columns[field] is > 0 and var column && Result.Source[column].Length == 0;

    /// <inheritdoc cref="RowMerge.ListValues"/>
    public IEnumerable<ImportedValue> ListValues() => new RowMerge(this).ListValues();

    /// <inheritdoc cref="RowMerge.ToEdit"/>
    public TicketEdit ToEdit() => new RowMerge(this).ToEdit() with { Origin = EditOrigin.Import };

    /// <summary>Returns what an undo needs to restore the existing ticket.</summary>
    public TicketBeforeImport ToUndoRecord(TicketUsage found)
    {
        var result = CertificateEdits.Apply(IsTransfer ? found.Ticket.WithoutPerson() : found.Ticket, ToEdit());
        return TicketBeforeImport.Create(Action, found, result);
    }

    public PlannedRow Refuse(ImportProblem problem) => this with { Result = Result.RejectIfProblem(problem) };

    internal PlannedRow Warn(ImportProblem? warning) =>
        warning is null ? this : this with { Result = Result.WarnIfProblem(warning) };

    internal PlannedRow WithOutcome(ImportOutcome outcome) => this with { Result = Result with { Outcome = outcome } };

    internal PlannedRow Match(CertificateInfo ticket, MatchEvidence evidence) =>
        this with
        {
            Ticket = ticket,
            CertificateId = ticket.Id,
            Evidence = evidence,
        };

    /// <summary>Takes a match back. The ticket stays reserved, so that no later rule repeats the match.</summary>
    internal PlannedRow Unmatch() =>
        this with
        {
            Ticket = null,
            CertificateId = Guid.Empty,
            Evidence = MatchEvidence.None,
        };

    internal PlannedRow Keep(IEnumerable<string> keys) => this with { KeptValues = KeptValues.Union(keys) };
}
