namespace Actors.Tallying.Sources;

/// <summary>Pairs rows that look new with tickets that seem to have left the file. Each is paired once.</summary>
/// <remarks>
/// A row without a name goes by its buyer's. Except for a reissue, it is paired only with a ticket without a name.
/// </remarks>
internal sealed class CorrectionPairing(PlanDraft draft, List<PlannedRow> rows, List<CertificateInfo> tickets)
{
    /// <summary>Bounds the work for a name or an address that thousands of rows share.</summary>
    private const int MaxComparisons = 20;

    private readonly HashSet<int> _pairedRows = [];
    private readonly HashSet<Guid> _pairedTickets = [];

    public static string GetName(PlannedRow row) =>
        row.Key.Name.Length > 0 ? row.Result.Name : row.Booking?.BuyerName ?? "";

    public static string GetName(CertificateInfo ticket) => TicketOwner.From(ticket).ShownName;

    /// <summary>Returns the pairs, the most alike first, whose name or address differs.</summary>
    public List<PlannedRow> ByNameAndAddress()
    {
        List<PlannedRow> pairs =
        [
            .. ByName(row => IsCandidate(row) && Likeness.HasSimilarEmail(row)),
            .. ByName(IsCandidate),
        ];

        // If the address of one attendee has changed, it has probably changed for the others who shared it.
        var formerAddresses = pairs
            .Select(row => (New: row.Key.Email, Old: Likeness.GetTicketEmail(row)))
            .Distinct()
            .ToLookup(change => change.New, change => change.Old, StringComparer.Ordinal);
        pairs.ForEach(row => draft.Known.Lookups?.AddHolderAddress(row.SessionId, Likeness.GetTicketEmail(row)));
        var similarNames = new SimilarNames(tickets.Select(GetName).Distinct(StringComparer.Ordinal));
        pairs.AddRange(By(ListAddresses, GetAddress, row => IsCandidate(row) && Likeness.HasSameNameRespelt(row)));
        pairs.AddRange(By(row => similarNames.ListLike(GetName(row)), GetName, IsCandidate));
        var listedNames = PersonRules.ListMatchedNames(draft, draft.Rows.Concat(pairs));
        pairs.AddRange(
            By(ListAddresses, GetAddress, row => IsCandidate(row) && PersonRules.MayBeRenamed(row, listedNames))
        );

        var resembling = new ResemblingNames(tickets.Select(GetName).Distinct(StringComparer.Ordinal));
        pairs.AddRange(
            By(
                row => resembling.ListLike(GetName(row)),
                GetName,
                row => IsCandidate(row) && Likeness.MayHaveSameEmail(row) && PersonRules.MayBeRenamed(row, listedNames)
            )
        );

        // Without any name, only a typo links two addresses. It leaves one of their two parts as it is.
        foreach (var part in new[] { Index.Start, ^1 })
        {
            pairs.AddRange(
                By(
                    row => GetName(row).Length > 0 ? [] : [row.Key.Email.Split('@')[part]],
                    ticket => GetName(ticket).Length > 0 ? "" : GetAddress(ticket).Split('@')[part],
                    row => IsCandidate(row) && Likeness.HasTypoInEmail(row)
                )
            );
        }

        return pairs;

        IEnumerable<string> ListAddresses(PlannedRow row) => formerAddresses[row.Key.Email].Prepend(row.Key.Email);
    }

    /// <summary>Returns the pairs with another number, barcode or booking, and nearly the same holder.</summary>
    public List<PlannedRow> ByHolder() =>
        [
            .. By(
                row => [Likeness.GetDigits(row.Key.TicketNumber)],
                ticket => Likeness.GetDigits(ticket.Reference),
                row => MayBeRenumbered(row) && Likeness.HasSameNumberReformatted(row) && Likeness.HasLikeHolder(row)
            ),
            .. WithinBooking(HasSameHolder, comparesNames: true),
            .. WithinBooking(_ => true, comparesNames: true),
            .. ByName(row => MayBeRenumbered(row) && HasSameHolder(row)),
            .. ByAddress(row => MayBeRenumbered(row) && Likeness.HasLikeHolder(row)),
            .. ByName(row => MayBeRenumbered(row) && Likeness.HasLikeHolder(row)),
            .. WithinBooking(row => LacksName(row) || Likeness.HasSameNameRespelt(row), comparesNames: false),
        ];

    /// <summary>Returns the pairs with another number, barcode or booking, who may be namesakes or relatives.</summary>
    public List<PlannedRow> ByPartOfHolder(HashSet<string> listedNames)
    {
        var resembling = new ResemblingNames(tickets.Select(GetName).Distinct(StringComparer.Ordinal));
        var similar = new SimilarNames(tickets.Select(GetName).Distinct(StringComparer.Ordinal));
        return
        [
            .. ByName(MayBeRenumbered),
            .. ByAddress(MayBeRenamed),
            .. By(
                row => similar.ListLike(GetName(row)).Union(resembling.ListLike(GetName(row)), StringComparer.Ordinal),
                GetName,
                row => MayBeRenamed(row) && Likeness.MayHaveSameEmail(row)
            ),
        ];

        bool MayBeRenamed(PlannedRow row) => MayBeRenumbered(row) && PersonRules.MayBeRenamed(row, listedNames);
    }

    /// <summary>A purchase after a cancellation is a new one, and a cancellation applies only to its own.</summary>
    private static bool MayBeRenumbered(PlannedRow row) =>
        row is { IsValid: true, Ticket: { Revoked: false, BlockedBy: not BlockOrigin.Import } }
        && Likeness.IsOtherPurchase(row);

    private static bool LacksName(PlannedRow row) => row.Key.Name.Length == 0 || row.Ticket!.NameOrEmpty.Length == 0;

    private string GetAddress(CertificateInfo ticket) => draft.Tickets.GetKey(ticket).Email;

    private bool HasSameHolder(PlannedRow row) =>
        row.Key.Email == GetAddress(row.Ticket!) && NameKey.AreSame(GetName(row), GetName(row.Ticket!));

    private bool IsCandidate(PlannedRow row) => !Likeness.IsOtherPurchase(row) && !HasSameHolder(row);

    private List<PlannedRow> ByName(Func<PlannedRow, bool> fits) =>
        By(row => [NameKey.From(GetName(row))], ticket => NameKey.From(GetName(ticket)), fits);

    private List<PlannedRow> ByAddress(Func<PlannedRow, bool> fits) => By(row => [row.Key.Email], GetAddress, fits);

    /// <summary>Pairs the rows that may be reissues. Their booking links them even if nothing names a holder.</summary>
    private List<PlannedRow> WithinBooking(Func<PlannedRow, bool> fits, bool comparesNames)
    {
        return By(
            row => row.HasUniqueKey ? [GetKey(row.Booking, row.Key)] : [],
            ticket => GetKey(ticket.Booking, draft.Tickets.GetKey(ticket)),
            row => MayBeRenumbered(row) && Likeness.MayBeReissue(row) && fits(row)
        );

        string GetKey(Booking? booking, PersonKey holder)
        {
            var name = comparesNames ? holder.Name : "";
            return booking is { Reference: not "" } ? $"{booking.Id}\n{name}" : "";
        }
    }

    /// <summary>Pairs rows and tickets that share a key, beginning with those of the same type and status.</summary>
    /// <param name="fits">Checks a row that has been matched to a ticket on trial.</param>
    private List<PlannedRow> By(
        Func<PlannedRow, IEnumerable<string>> listRowKeys,
        Func<CertificateInfo, string> getTicketKey,
        Func<PlannedRow, bool> fits
    )
    {
        var candidates = tickets
            .Where(ticket => !_pairedTickets.Contains(ticket.Id))
            .GroupBy(getTicketKey, StringComparer.Ordinal)
            .Where(same => same.Key.Length > 0)
            .ToDictionary(same => same.Key, same => same.ToList(), StringComparer.Ordinal);
        if (candidates.Count == 0)
        {
            return [];
        }

        var choices = rows.Where(row => !_pairedRows.Contains(row.Position))
            .SelectMany(listRowKeys, (row, key) => (Row: row, Tickets: candidates.GetValueOrDefault(key, [])))
            .Where(choice => choice.Tickets.Count > 0)
            .ToList();
        var pairs = new List<PlannedRow>();
        PairEach((row, ticket) => row.Type?.Id == ticket.Type && row.IsValid != ticket.Blocked);
        PairEach((_, _) => true);
        return pairs;

        void PairEach(Func<PlannedRow, CertificateInfo, bool> isEligible)
        {
            foreach (var (row, free) in choices.Where(choice => !_pairedRows.Contains(choice.Row.Position)))
            {
                var pair = free.Take(MaxComparisons)
                    .Where(ticket => isEligible(row, ticket))
                    .Select(ticket => row.Match(ticket, MatchEvidence.Answer))
                    .FirstOrDefault(trial => MayBeSamePerson(trial) && fits(trial));
                if (pair is not null)
                {
                    free.RemoveAt(free.FindIndex(ticket => ticket.Id == pair.CertificateId));
                    _pairedRows.Add(row.Position);
                    _pairedTickets.Add(pair.CertificateId);
                    pairs.Add(pair);
                }
            }
        }
    }

    private bool MayBeSamePerson(PlannedRow row) =>
        (
            (row.Key.Name.Length == 0) == (draft.Tickets.GetKey(row.Ticket!).Name.Length == 0)
            || Likeness.MayBeReissue(row)
        ) && !Likeness.HasOtherNumber(row, draft.PersonalNumbers);
}
