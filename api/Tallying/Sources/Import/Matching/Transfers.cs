using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Finds the rows that give an existing ticket to another person, and asks where that is not certain.</summary>
/// <param name="mayShowTickets">Whether the caller may see the tickets' current values.</param>
internal sealed class Transfers(
    IReadOnlyList<Holder> tickets,
    CertificateSecret secret,
    ImportBaselines baselines,
    QuestionList questions,
    bool mayShowTickets
)
{
    private const string Transfer = "transfer";
    private const string SamePerson = "same";
    private const string Skip = "skip";

    private static readonly ImportChoice[] s_choices =
    [
        new(Transfer, Translatable("Another person: transfer")),
        new(SamePerson, Translatable("The same person")),
        new(Skip, Translatable("Leave these rows out")),
    ];

    private static readonly ImportProblem s_barcodeTransferred = new(
        "barcode_transferred",
        Translatable(
            "The file still lists the shop’s barcode, so it stays valid, and the former holder could use it. Reissue "
                + "it in your shop, and import again."
        )
    );

    private static readonly ImportProblem s_barcodeWithdrawn = new(
        "barcode_withdrawn",
        Translatable("The shop’s barcode stops working too.")
    );

    private static readonly ImportProblem s_otherHolder = new(
        "other_holder",
        Translatable("The name on the ticket differs from this row. The ticket stays as it is.")
    );

    /// <summary>The revoked certificates, by the UUID that their replacement has or would have.</summary>
    private readonly Dictionary<Guid, Holder> _replaced = tickets
        .Where(ticket => ticket.Revoked)
        .ToDictionary(ticket => secret.GetReplacementId(ticket.Id));

    /// <summary>The rows about which the user has been asked.</summary>
    private readonly HashSet<PersonRow> _decided = [];

    /// <summary>
    /// Decides the rows in which the file names a new person. Call this before <see cref="DeskChanges"/>, which would
    /// otherwise keep the former holder's corrected address on the new holder's ticket.
    /// </summary>
    public void ResolveNewHolders(IEnumerable<PersonRow> rows)
    {
        var byOrigin = FindChanges(rows)
            .Where(row => IsAnotherPerson(row) && !MayNameFormerHolder(row))
            .ToLookup(FindOrigin);
        Ask(
            "transfers",
            Translatable("Tickets with another name and another email address"),
            byOrigin[ChangeOrigin.File].Where(row => Classify(row) is HolderChange.Transfer),
            Transfer,
            isCertain: true
        );
        Ask(
            "likely-transfers",
            Translatable("Tickets that seem to go to another person"),
            byOrigin[ChangeOrigin.File].Where(row => Classify(row) is HolderChange.LikelyTransfer),
            Transfer
        );
        Ask(
            "holder-conflicts",
            Translatable("Tickets that name another person here than in the file, and may have been changed by hand"),
            byOrigin[ChangeOrigin.Both].Concat(byOrigin[ChangeOrigin.Unknown]),
            Skip
        );
    }

    /// <summary>
    /// Decides the other rows that differ from their ticket's holder. Call this after <see cref="DeskChanges"/>, because
    /// a name that the ticket keeps needs no question.
    /// </summary>
    public void ResolveRemaining(IEnumerable<PersonRow> rows)
    {
        var changes = FindChanges(rows)
            .Where(row => !_decided.Contains(row))
            .ToLookup(row =>
                (IsOtherPerson: IsAnotherPerson(row), IsKept: row.KeptValues.Contains(GetDecisiveKey(row)))
            );

        // The row describes another person, whose address and barcode must not lead to the current holder's ticket.
        foreach (var row in changes[(IsOtherPerson: true, IsKept: true)])
        {
            row.KeptValues.UnionWith(ListPersonalKeys(row));
            row.IsBarcodeLost |= row.SetsBarcode && MayNameFormerHolder(row);
        }

        Ask(
            "likely-corrections",
            Translatable("Tickets with a similar name"),
            changes[(IsOtherPerson: false, IsKept: false)],
            SamePerson
        );
        Ask(
            "former-holders",
            Translatable("Tickets that may go back to a former holder, because the file is out of date"),
            changes[(IsOtherPerson: true, IsKept: false)],
            Skip
        );
    }

    /// <summary>Keeps a file from putting a ticket back into the booking that its transfer took it out of.</summary>
    public void KeepOutOfFormerBookings(IEnumerable<PersonRow> rows)
    {
        var rejoining = rows.Where(row =>
            row is { IsTransfer: false, ExistingCertificate.Booking: null, Booking: { } booking }
            && ListEarlierCertificates(row).Any(earlier => earlier.Booking?.Id == booking.Id)
        );
        foreach (var row in rejoining)
        {
            row.KeptValues.UnionWith([
                ImportedValue.BookingKey,
                ImportedValue.BuyerNameKey,
                ImportedValue.BuyerEmailKey,
            ]);
        }
    }

    /// <summary>Returns the warnings of a row that transfers its ticket.</summary>
    public IEnumerable<ImportProblem> ListWarnings(PersonRow row)
    {
        var known = row.ExistingCertificate!;
        yield return new(
            "transferred",
            Translatable(
                "The ticket of {name} stops working, and this attendee gets a new one, which you still have to send.",
                mayShowTickets ? known.Name : "…"
            )
        );

        if (known.Barcodes is not { Length: > 0 } barcodes)
        {
            yield break;
        }

        if (barcodes.Intersect(row.ListedBarcodes).Any())
        {
            yield return s_barcodeTransferred;
        }
        else if (row.Barcode is null)
        {
            yield return s_barcodeWithdrawn;
        }
    }

    private static IEnumerable<PersonRow> FindChanges(IEnumerable<PersonRow> rows) =>
        rows.Where(row => row is { IsValidInShop: true, ExistingCertificate: { Revoked: false, Erased: false } })
            .Where(row => !row.IsSamePerson && Classify(row) is not HolderChange.None);

    private static HolderChange Classify(PersonRow row) => HolderChangeRules.Classify(GetCurrentOwner(row), row.Owner);

    private static bool IsAnotherPerson(PersonRow row) =>
        HolderChangeRules.IsAnotherPerson(GetCurrentOwner(row), row.Owner);

    private static TicketOwner GetCurrentOwner(PersonRow row)
    {
        var known = row.ExistingCertificate!;
        return new(row.CurrentName, known.Email, known.Booking);
    }

    /// <summary>Returns the key of the value that identifies the person: the name, if both sides have one.</summary>
    private static string GetDecisiveKey(PersonRow row)
    {
        if (row.Key.Name.Length > 0 && row.CurrentName.Length > 0)
        {
            return ImportedValue.NameKey;
        }

        var emailKey = ImportedValue.GetMetadataKey(HolderKeys.Email);
        return row.ListValues().Any(value => value.Key == emailKey) ? emailKey : ImportedValue.BuyerEmailKey;
    }

    private static List<string> ListPersonalKeys(PersonRow row) =>
        [.. row.ListValues().Where(value => value.DescribesPerson).Select(value => value.Key)];

    private static string Describe(string name, string email) =>
        ColumnText.Truncate(ImportRow.JoinDetails(name, email));

    /// <summary>Returns whether an earlier certificate of the ticket has the row's name, or may have had it.</summary>
    private bool MayNameFormerHolder(PersonRow row) =>
        ListEarlierCertificates(row)
            .Where(earlier => !earlier.Deleted)
            .Any(earlier =>
                earlier.Erased
                || !HolderChangeRules.IsAnotherPerson(
                    new(earlier.NameOrEmpty, earlier.Recipient),
                    new(row.Result.Name, row.Key.Email)
                )
            );

    private IEnumerable<Holder> ListEarlierCertificates(PersonRow row)
    {
        var id = row.CertificateId;
        while (_replaced.TryGetValue(id, out var earlier))
        {
            yield return earlier;
            id = earlier.Id;
        }
    }

    private ChangeOrigin FindOrigin(PersonRow row)
    {
        var key = GetDecisiveKey(row);
        var changed = baselines.Compare(row).FirstOrDefault(values => values.Any(value => value.Key == key));
        return changed?.Key ?? ChangeOrigin.Unknown;
    }

    /// <param name="isCertain">Whether the suggestion applies without confirmation.</param>
    private void Ask(
        string id,
        LocalizableText text,
        IEnumerable<PersonRow> affected,
        string suggestion,
        bool isCertain = false
    )
    {
        var rows = affected.OrderBy(row => row.Result.Source.Line).ToList();
        if (rows.Count == 0)
        {
            return;
        }

        var fullText = Translatable("{kind}, such as {example}", text, DescribeChange(rows[0], mayShowTickets));
        var question = new ImportQuestion(id, Translatable("Same person or another?"), fullText, rows.Count, s_choices)
        {
            Answer = isCertain ? suggestion : null,
            Suggestion = suggestion,
        };
        var answers = questions.AskForEach(
            question,
            rows.ConvertAll(row =>
                ($"{row.CertificateId}", row.Result.Source.Line, DescribeChange(row, mayShowTickets))
            )
        );
        foreach (var (row, answer) in rows.Zip(answers))
        {
            _decided.Add(row);
            if (answer == Transfer)
            {
                row.IsTransfer = true;
                row.KeptValues.ExceptWith(ListPersonalKeys(row));
            }
            else if (answer == Skip)
            {
                row.Result = row.Result.WarnIfProblem(s_otherHolder) with { Outcome = ImportOutcome.Skipped };
            }
        }
    }

    public static LocalizableText DescribeChange(PersonRow row, bool mayShowTickets) =>
        Translatable(
            "“{current}” here, “{imported}” in the file",
            mayShowTickets ? Describe(row.CurrentName, row.ExistingCertificate!.Recipient) : "…",
            Describe(row.Result.Name, row.Key.Email)
        );
}
