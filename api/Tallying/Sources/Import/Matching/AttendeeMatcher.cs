using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Matches the rows of one import to existing certificates. Each certificate is matched to at most one row.
/// </summary>
internal sealed class AttendeeMatcher
{
    /// <summary>Bounds the search for a free UUID if many bookings have a name such as "Guest".</summary>
    private const int MaxIdsPerName = 10;

    private static readonly ImportProblem s_ambiguousMatch = new(
        "ambiguous",
        Translatable(
            "Several attendees match this row. Give each one their own email address or ticket number, both in "
                + "the file and in the attendee list."
        )
    );

    private static readonly ImportProblem s_barcodeOfOtherTicket = new(
        TallyProblems.BarcodeTaken.Code,
        Translatable("This barcode belongs to a ticket with another ticket number. Correct the barcode or the number.")
    );

    private readonly List<PersonRow> _rows;
    private readonly CertificateSecret _secret;

    /// <summary>The campaign's certificates, unrevoked ones first.</summary>
    private readonly List<Candidate> _known;
    private readonly Dictionary<Guid, Holder> _holdersById;
    private readonly Dictionary<Guid, PersonRow> _rowsByCertificate = [];

    /// <summary>The certificates whose barcode is in the file. No row with another barcode may take them.</summary>
    private readonly HashSet<Guid> _listedByBarcode = [];

    private AttendeeMatcher(List<PersonRow> rows, IReadOnlyList<Holder> known, CertificateSecret secret)
    {
        _rows = rows;
        _secret = secret;
        _known =
        [
            .. known
                .Where(holder => !holder.Deleted)
                .OrderBy(holder => holder.Revoked)
                .Select(holder => new Candidate(holder)),
        ];
        _holdersById = known.ToDictionary(holder => holder.Id);
    }

    /// <summary>Sets the certificate of each row, or rejects the row.</summary>
    /// <param name="rows">One row per ticket, valid tickets first.</param>
    /// <param name="allRows">All rows of the file, including rejected ones.</param>
    /// <param name="walkIns">
    /// The certificates that a row may take only by UUID. A reader chose their names and addresses, they are usually
    /// used already, and voiding the reader revokes them.
    /// </param>
    public static void Match(
        List<PersonRow> rows,
        List<PersonRow> allRows,
        IReadOnlyList<Holder> known,
        HashSet<Guid> walkIns,
        ImportBaselines baselines,
        QuestionList questions,
        PersonMatcher persons,
        CertificateSecret secret
    )
    {
        var matcher = new AttendeeMatcher(rows, [.. known.Where(holder => !walkIns.Contains(holder.Id))], secret);
        if (known.Count > 0)
        {
            matcher.RenumberByType(baselines);
            matcher.MatchByBarcode(allRows);
            matcher.MatchByUuid();
            persons.MatchNamesakes(matcher.ListOpenRows(), matcher.ListOpenTickets(), matcher.Assign);
            matcher.MatchByLastImport(baselines);
            matcher.MatchByInterruptedImport(baselines);
            matcher.MatchByNumberAndName(baselines);
            matcher.SeparateNamesakes(baselines, questions);
            matcher.MatchByNameInLastImport(baselines);
            persons.SeparateRenumbered(rows, matcher._known.Select(candidate => candidate.Key.Name));
            persons.SeparateLists(rows, matcher._known.Select(candidate => candidate.Holder));
        }

        if (known.Any(holder => holder is { Erased: true, Deleted: false }))
        {
            matcher.MatchErasedByName();
            matcher.MatchErasedAfterNaming();
            matcher.MatchErasedByLastImport(baselines);
        }

        matcher.MatchChanged(persons);
        matcher.DeriveRemainingIds();
    }

    public static bool IsUnmatched(PersonRow row) => row is { ExistingCertificate: null, Result.Problem: null };

    private static bool HasBarcode(Holder? holder) => holder?.Barcodes is { Length: > 0 };

    /// <summary>Returns whether retention anonymised an ended ticket. An erasure on request also revokes it.</summary>
    private static bool HasLapsed(Holder holder) => holder is { Erased: true, Revoked: false };

    private static bool IsNamedInBooking(PersonRow row) =>
        row is { HasUniqueKey: false, Key.Name: not "" } && BookingMatcher.HasReference(row.Booking);

    private static bool MayBeSameAttendee(PersonKey row, PersonKey known) =>
        row.Identity == known.Identity || row.Name == known.Name || row.Name.Length == 0 || known.Name.Length == 0;

    /// <summary>Returns the unmatched rows with a name that no ticket number will match.</summary>
    private IEnumerable<PersonRow> ListOpenRows()
    {
        var numbers = ListTicketNumbers(_known.Select(candidate => candidate.Key));
        return _rows.Where(row =>
            IsUnmatched(row) && row.Key.Name.Length > 0 && !numbers.Contains(row.Key.TicketNumber)
        );
    }

    /// <summary>Returns the unmatched tickets with a name whose number and barcode are not in the file.</summary>
    private IEnumerable<Holder> ListOpenTickets()
    {
        var numbers = ListTicketNumbers(_rows.Select(row => row.Key));
        return _known
            .Where(candidate => candidate.Key.Name.Length > 0 && !numbers.Contains(candidate.Key.TicketNumber))
            .Select(candidate => candidate.Holder)
            .Where(holder => !_rowsByCertificate.ContainsKey(holder.Id) && !_listedByBarcode.Contains(holder.Id))
            .Where(holder => !holder.Erased && FindReplacement(holder) is null);
    }

    private static HashSet<string> ListTicketNumbers(IEnumerable<PersonKey> keys) =>
        keys.Select(key => key.TicketNumber).Where(number => number.Length > 0).ToHashSet(StringComparer.Ordinal);

    private void MatchChanged(PersonMatcher persons)
    {
        var tickets = ListOpenTickets().ToList();
        if (tickets.Count == 0)
        {
            return;
        }

        // A row keeps the ticket that was created for it under this name, and a withdrawn one stays withdrawn.
        var rows = ListOpenRows()
            .Where(row =>
                _holdersById.GetValueOrDefault(DeriveIds(row).First()) is not { } own
                || (own is { Revoked: false, Erased: false } && PersonKey.From(own) != row.Key)
            );
        persons.MatchChanged([.. rows], tickets, Assign);
    }

    private void RenumberByType(ImportBaselines baselines)
    {
        var groups = _rows
            .Where(row => !row.HasUniqueKey)
            .GroupBy(row => row.IdentityWithoutNumber, StringComparer.Ordinal);
        foreach (var (row, number) in groups.SelectMany(same => Occurrences.Number(same, baselines)))
        {
            row.Occurrence = number;
        }
    }

    private void MatchByUuid()
    {
        foreach (var row in _rows.Where(row => row.ExportedTicket is not null && IsUnmatched(row)))
        {
            var current = FindCurrent(row.ExportedTicket!);
            if (!_rowsByCertificate.ContainsKey(current.Id))
            {
                Assign(row, current);
                row.IsMatchCertain = true;
            }
        }
    }

    private void MatchByBarcode(List<PersonRow> allRows)
    {
        var owners = FindBarcodeOwners(allRows);
        _listedByBarcode.UnionWith(owners.Values.Select(owner => FindCurrent(owner).Id));
        var numbersInUse = _known
            .Where(candidate => !candidate.Holder.Revoked)
            .Select(candidate => candidate.Key.TicketNumber)
            .ToHashSet();
        foreach (var row in _rows.Where(owners.ContainsKey).OrderBy(row => owners[row].Revoked))
        {
            var current = FindCurrent(owners[row]);
            if (HasLapsed(current))
            {
                // The row gets a new ticket. A lapsed ticket has no barcodes, so this one is that of a lost ticket.
                row.IsBarcodeLost = true;
            }
            else if (_rowsByCertificate.TryGetValue(current.Id, out var earlier))
            {
                if (row.IsValidInShop)
                {
                    var text = Translatable("Same ticket as on line {line}.", earlier.Result.Source.Line);
                    row.Result = row.Result.RejectIfProblem(new("duplicate", text));
                }
            }
            else if (IsOtherTicket(row, PersonKey.From(current), numbersInUse))
            {
                row.Result = row.Result.RejectIfProblem(s_barcodeOfOtherTicket);
            }
            else
            {
                Assign(row, current);
                row.IsMatchCertain = true;
                row.IsBarcodeLost = current.Id != owners[row].Id;
            }
        }
    }

    /// <summary>Returns whether a row's ticket number contradicts the certificate that has its barcode.</summary>
    private static bool IsOtherTicket(PersonRow row, PersonKey owner, HashSet<string> numbersInUse)
    {
        var number = row.Key.TicketNumber;
        if (number.Length == 0 || number == owner.TicketNumber)
        {
            return false;
        }

        var ownerHasNumber =
            owner.TicketNumber.Length > 0 && owner.TicketNumber != PersonKey.NormalizeNumber(row.BarcodeCell);
        return numbersInUse.Contains(number) || (ownerHasNumber && owner.Name != row.Key.Name);
    }

    private Dictionary<PersonRow, Holder> FindBarcodeOwners(List<PersonRow> allRows)
    {
        var byHash = _known
            .SelectMany(candidate => candidate.Holder.Barcodes ?? [], (candidate, barcode) => (candidate, barcode))
            .ToLookup(pair => pair.barcode.Value, pair => pair.candidate);

        // An earlier import may have used the barcode as the ticket number. Prefer a certificate that was replaced: it
        // is revoked and so keeps that clear copy, which must not become a valid barcode of its replacement.
        var byNumber = _known
            .Where(candidate => candidate.Key.TicketNumber.Length > 0 && !HasBarcode(candidate.Holder))
            .OrderBy(candidate => FindReplacement(candidate.Holder) is null)
            .DistinctBy(candidate => candidate.Key.TicketNumber)
            .ToDictionary(candidate => candidate.Key.TicketNumber);
        var hashesNotInFile = byHash.Select(group => group.Key).ToHashSet(StringComparer.Ordinal);
        hashesNotInFile.ExceptWith(allRows.Select(row => row.Barcode?.Value).OfType<string>());
        var owners = new Dictionary<PersonRow, Holder>();
        foreach (var row in allRows)
        {
            if (row.Barcode is not { } hash)
            {
                continue;
            }

            var owner = byHash[hash.Value].FirstOrDefault();
            if (owner is null && hashesNotInFile.Count > 0)
            {
                owner = FindByPaddedBarcode(row);
                row.HasLostLeadingZeros = owner is not null;
            }

            owner ??= FindByNumber(row);
            if (owner is not null)
            {
                owners.Add(row, owner.Holder);
            }
        }

        return owners;

        Candidate? FindByPaddedBarcode(PersonRow row) =>
            SpreadsheetDamage
                .ListZeroPaddedForms(row.BarcodeCell)
                .Select(padded => _secret.HashBarcode(padded).Value)
                .Where(hashesNotInFile.Contains)
                .SelectMany(paddedHash => byHash[paddedHash])
                .FirstOrDefault(candidate => MayBeSameAttendee(row.Key, candidate.Key));

        Candidate? FindByNumber(PersonRow row)
        {
            var found = byNumber.GetValueOrDefault(PersonKey.NormalizeNumber(row.BarcodeCell));

            // A short barcode can equal the real ticket number of another attendee by chance.
            var isCoincidence =
                row.BarcodeCell.Length < BarcodeDetector.MinDistinctiveLength && row.Key.Name != found?.Key.Name;
            return isCoincidence ? null : found;
        }
    }

    private Holder? FindReplacement(Holder holder) =>
        holder.Revoked ? _holdersById.GetValueOrDefault(_secret.GetReplacementId(holder.Id)) : null;

    /// <summary>Returns the last replacement of a certificate, or the certificate itself if it has none.</summary>
    private Holder FindCurrent(Holder holder) =>
        FindReplacement(holder) is { } replacement ? FindCurrent(replacement) : holder;

    /// <summary>
    /// Gives a row the ticket that it had in the last import, even if staff have since changed the name or the email
    /// address. This also keeps apart the tickets of rows that have the same name.
    /// </summary>
    private void MatchByLastImport(ImportBaselines baselines)
    {
        var unmatched = _rows.FindAll(row => row.Barcode is null && IsUnmatched(row));
        if (unmatched.Count == 0)
        {
            return;
        }

        var byIdentity = _holdersById
            .Values.Where(holder => holder is { Revoked: false, Erased: false })
            .ToLookup(holder => baselines.FindIdentity(holder.Id) ?? "");
        foreach (var row in unmatched)
        {
            var holders = byIdentity[baselines.HashIdentity(row)].ToList();
            if (holders is [var only] && !_rowsByCertificate.ContainsKey(only.Id))
            {
                Assign(row, only);
                row.IsMatchCertain = true;
            }
        }
    }

    /// <summary>
    /// Gives a row the ticket that an interrupted import created for it but has no baseline for. Rows with the same name
    /// would otherwise take each other's tickets, and one of them would get a second ticket.
    /// </summary>
    private void MatchByInterruptedImport(ImportBaselines baselines)
    {
        foreach (var row in _rows.Where(row => !row.HasUniqueKey && IsUnmatched(row)))
        {
            var id = DeriveIds(row).First();
            if (
                _holdersById.GetValueOrDefault(id) is { Revoked: false, Erased: false } holder
                && baselines.FindIdentity(id) is null
                && PersonKey.From(holder) == row.Key
                && !_rowsByCertificate.ContainsKey(id)
            )
            {
                Assign(row, holder);
            }
        }
    }

    /// <summary>
    /// Finds the tickets that staff have renamed, if the file has gained ticket numbers or barcodes since the last
    /// import. Their attendees would otherwise get a second ticket, even if the first is blocked or revoked.
    /// </summary>
    private void MatchByNameInLastImport(ImportBaselines baselines)
    {
        var unmatched = _rows.FindAll(row => row.HasUniqueKey && IsUnmatched(row));
        if (unmatched.Count == 0)
        {
            return;
        }

        var byIdentity = _known
            .Where(candidate => candidate.Key.TicketNumber.Length == 0)
            .Select(candidate => candidate.Holder)
            .Where(holder => !holder.Erased && !HasBarcode(holder) && FindReplacement(holder) is null)
            .ToLookup(holder => baselines.FindIdentity(holder.Id) ?? "");
        foreach (var row in unmatched)
        {
            var holders = byIdentity[baselines.HashNameAndEmail(row)].ToList();
            if (holders is [var only] && !_rowsByCertificate.ContainsKey(only.Id))
            {
                Assign(row, only);
            }
        }
    }

    private void MatchByNumberAndName(ImportBaselines baselines)
    {
        // A replaced certificate and its replacement have the same ticket number, email address and name. Keep only the
        // one that is not revoked. Certificates with different barcodes are different tickets.
        var candidates = _known
            .OrderBy(candidate => (candidate.Holder.Revoked, !_rowsByCertificate.ContainsKey(candidate.Holder.Id)))
            .DistinctBy(candidate => (candidate.Key, candidate.Holder.Barcodes?.FirstOrDefault()))
            .ToList();

        // First, match by ticket number.
        MatchBy(
            _rows.Where(row => row.Key.TicketNumber.Length > 0),
            candidates,
            key => key.TicketNumber,
            mayReplaceBarcode: true
        );

        var remaining = _known
            .Select(candidate => candidate.Holder)
            .Where(holder =>
                !holder.Erased && !_rowsByCertificate.ContainsKey(holder.Id) && FindReplacement(holder) is null
            )
            .ToList();
        if (remaining.Count > 0)
        {
            new BookingMatcher(_rows, remaining, baselines, Assign).Match();
        }

        // The same name under another booking reference is a second purchase.
        var named = _rows
            .Where(row => row.Key.Name.Length > 0)
            .ToLookup(row => BookingMatcher.HasReference(row.Booking));
        MatchByName(
            [.. named[true]],
            candidates.FindAll(candidate => !BookingMatcher.HasReference(candidate.Holder.Booking))
        );
        MatchByName([.. named[false]], candidates);
    }

    /// <summary>Keeps a file from restoring an erased attendee, with or without booking references.</summary>
    private void MatchErasedByName()
    {
        var groups = _rows
            .Where(row => !row.HasUniqueKey && IsUnmatched(row))
            .Where(row => row.Key.Name.Length > 0 || BookingMatcher.HasReference(row.Booking))
            .ToLookup(row => row.Key.Identity, StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var erased = ListOccurrences(group.Key)
                .Where(holder => holder.Erased && !HasLapsed(FindCurrent(holder)))
                .Where(holder => !_rowsByCertificate.ContainsKey(holder.Id))
                .ToList();
            foreach (var (row, holder) in group.Zip(erased))
            {
                Assign(row, holder);
            }

            // An erased ticket no longer tells its booking, so any of the further rows could be the erased one.
            foreach (var row in group.Skip(erased.Count).Where(row => erased.Count > 0 && IsNamedInBooking(row)))
            {
                row.Result = row.Result.RejectIfProblem(PersonRowProblems.TicketErased);
            }
        }
    }

    /// <summary>Keeps a file from restoring an erased attendee whose ticket was first imported nameless.</summary>
    private void MatchErasedAfterNaming()
    {
        var booked = _rows.FindAll(row => row is { HasUniqueKey: false, Booking: not null } && IsUnmatched(row));
        var ownIds = booked.ToDictionary(row => row, row => DeriveIds(row).First());
        var reserved = ownIds.Values.ToHashSet();
        var strangers = booked.FindAll(row => row.Key.Name.Length > 0 && !_holdersById.ContainsKey(ownIds[row]));
        var groups = strangers
            .GroupBy(row => row.GetNamelessIdentity(row.Key.Email), StringComparer.Ordinal)
            .Concat(strangers.GroupBy(row => row.GetNamelessIdentity(row.Booking!.BuyerEmail), StringComparer.Ordinal));
        foreach (var group in groups)
        {
            var erased = ListOccurrences(group.Key)
                .Where(holder => holder.Erased && FindCurrent(holder) is { Erased: true, Revoked: true })
                .Where(holder => !reserved.Contains(holder.Id) && !_rowsByCertificate.ContainsKey(holder.Id));
            foreach (var (row, holder) in group.Where(IsUnmatched).Zip(erased))
            {
                Assign(row, holder);
            }
        }
    }

    /// <summary>Keeps a file from restoring an erased attendee whose name or address an import changed.</summary>
    private void MatchErasedByLastImport(ImportBaselines baselines)
    {
        var erased = _holdersById
            .Values.Where(holder => holder.Erased && !HasLapsed(FindCurrent(holder)))
            .ToLookup(holder => baselines.FindIdentity(holder.Id) ?? "", StringComparer.Ordinal);
        foreach (var row in _rows.Where(row => row.Barcode is null && IsUnmatched(row)))
        {
            var holders = erased[baselines.HashIdentity(row)];
            if (holders.FirstOrDefault(holder => !_rowsByCertificate.ContainsKey(holder.Id)) is { } own)
            {
                Assign(row, own);
            }
        }
    }

    /// <summary>Returns the certificates that were created for equal rows.</summary>
    private IEnumerable<Holder> ListOccurrences(string identity) =>
        Enumerable
            .Range(0, int.MaxValue)
            .Select(occurrence => PersonRow.AddOccurrence(identity, occurrence))
            .TakeWhile(numbered => _holdersById.ContainsKey(DeriveId(numbered, attempt: 0)))
            .Select(numbered => _holdersById.GetValueOrDefault(DeriveIds(numbered).First()))
            .OfType<Holder>();

    private void MatchByName(List<PersonRow> namedRows, List<Candidate> candidates)
    {
        // Match by email address and name. Skip pairs in which both the row and the certificate have a ticket number.
        // An earlier step would have matched them if the numbers were equal.
        var withoutNumber = candidates.FindAll(candidate => candidate.Key.TicketNumber.Length == 0);
        foreach (var group in namedRows.GroupBy(row => row.Key.TicketNumber.Length > 0))
        {
            var hasNumber = group.Key;
            MatchBy(group, hasNumber ? withoutNumber : candidates, key => $"{key.Email}\n{key.Name}");
        }

        // Finally, match by name alone, unless both the row and the certificate have an email address.
        var groups = namedRows
            .Where(row => row.IsValidInShop)
            .GroupBy(row => (HasNumber: row.Key.TicketNumber.Length > 0, HasEmail: row.Key.Email.Length > 0));
        foreach (var group in groups)
        {
            var (hasNumber, hasEmail) = group.Key;
            var eligible = hasNumber ? withoutNumber : candidates;
            MatchBy(group, eligible.Where(candidate => !hasEmail || candidate.Key.Email.Length == 0), key => key.Name);
        }
    }

    /// <summary>
    /// Asks about rows that share only a name with their ticket, if either is a purchase with a ticket number or a
    /// barcode. Merging two people would leave them with one ticket.
    /// </summary>
    private void SeparateNamesakes(ImportBaselines baselines, QuestionList questions)
    {
        var rows = _rows
            .Where(row => !row.IsMatchCertain && row.ExistingCertificate is { } known && MayBeNamesake(row, known))
            .OrderBy(row => row.Result.Source.Line)
            .ToLookup(row => baselines.FindIdentity(row.CertificateId) is not null);
        AskAboutNamesakes(questions, "namesakes", [.. rows[false]], PersonMatcher.OtherPerson);

        // A later export of the same list often has more columns, or fewer.
        AskAboutNamesakes(questions, "imported-namesakes", [.. rows[true]], PersonMatcher.SamePerson);
    }

    private static bool MayBeNamesake(PersonRow row, Holder known)
    {
        var key = PersonKey.From(known);
        var isPurchase = row.HasUniqueKey || key.TicketNumber.Length > 0 || HasBarcode(known);
        var sharesNumber = key.TicketNumber.Length > 0 && key.TicketNumber == row.Key.TicketNumber;
        var sharesEmail = key.Email.Length > 0 && key.Email == row.Key.Email;
        return isPurchase && !sharesNumber && !sharesEmail;
    }

    private static void AskAboutNamesakes(QuestionList questions, string id, List<PersonRow> rows, string suggestion)
    {
        if (rows.Count == 0)
        {
            return;
        }

        var question = new ImportQuestion(
            id,
            Translatable("Same person or another?"),
            Translatable(
                "Rows that share only the name with an existing attendee, such as {name}",
                rows[0].Result.Name
            ),
            rows.Count,
            PersonMatcher.Choices
        )
        {
            Suggestion = suggestion,
        };
        var answers = questions.AskForEach(
            question,
            rows.ConvertAll(row => ($"{row.CertificateId}", row.Result.Source.Line, Verbatim(row.Result.Name)))
        );
        foreach (var (row, _) in rows.Zip(answers).Where(pair => pair.Second == PersonMatcher.OtherPerson))
        {
            // The certificate stays reserved, so that no later step gives it to this row after all.
            row.ExistingCertificate = null;
        }
    }

    /// <param name="mayReplaceBarcode">
    /// Whether the key identifies a ticket. The same name with a new barcode is usually a second purchase.
    /// </param>
    private void MatchBy(
        IEnumerable<PersonRow> rows,
        IEnumerable<Candidate> candidates,
        Func<PersonKey, string> getKey,
        bool mayReplaceBarcode = false
    )
    {
        var unmatched = rows.Where(IsUnmatched).ToList();
        if (unmatched.Count == 0)
        {
            return;
        }

        var eligible = candidates.ToList();
        var notListed = eligible.FindAll(candidate => !_listedByBarcode.Contains(candidate.Holder.Id));

        // A new barcode can replace that of a valid certificate. It is a new ticket if the old barcode was revoked.
        MatchGroup(
            unmatched.FindAll(row => row is { Barcode: not null, IsValidInShop: true }),
            notListed
                .Where(candidate => !HasBarcode(candidate.Holder) || (mayReplaceBarcode && !candidate.Holder.Revoked))
                .Where(candidate => FindReplacement(candidate.Holder) is null),
            getKey
        );
        MatchGroup(unmatched.FindAll(row => row.Barcode is null), eligible, getKey);

        // Cancelling one barcode must not revoke a certificate that has another.
        MatchGroup(
            unmatched.FindAll(row => row is { Barcode: not null, IsValidInShop: false }),
            notListed.Where(candidate => !HasBarcode(candidate.Holder)),
            getKey
        );
    }

    private void MatchGroup(List<PersonRow> rows, IEnumerable<Candidate> candidates, Func<PersonKey, string> getKey)
    {
        if (rows.Count == 0)
        {
            return;
        }

        var available = candidates
            .Where(candidate => !_rowsByCertificate.ContainsKey(candidate.Holder.Id))
            .GroupBy(candidate => getKey(candidate.Key), candidate => candidate.Holder)
            .ToDictionary(group => group.Key, group => new Queue<Holder>(group));

        // A match is ambiguous if a row fits several unrevoked certificates, or if a certificate fits several rows with
        // different email addresses.
        var sharedByRows = _rows
            .Where(row => row is { ExistingCertificate: null, IsValidInShop: true })
            .Select(row => (Key: getKey(row.Key), row.Key.Email))
            .Where(pair => available.ContainsKey(pair.Key))
            .Distinct()
            .CountBy(pair => pair.Key)
            .Where(count => count.Value > 1)
            .Select(count => count.Key);
        var sharedByCertificates = available
            .Where(pair => pair.Value.Count(holder => !holder.Revoked) > 1)
            .Select(pair => pair.Key);
        var ambiguous = sharedByRows.Concat(sharedByCertificates).ToHashSet();
        foreach (var row in rows)
        {
            var key = getKey(row.Key);
            if (ambiguous.Contains(key))
            {
                row.Result = row.Result.RejectIfProblem(s_ambiguousMatch);
            }
            else if (available.TryGetValue(key, out var queue) && queue.TryDequeue(out var holder))
            {
                Assign(row, holder);
            }
        }
    }

    /// <summary>
    /// Derives the UUID of each unmatched row from its identity. Two concurrent imports of a file then create the same
    /// certificate. A later import also finds it again, even if staff have edited its email address.
    /// </summary>
    /// <remarks>
    /// The UUID is derived with the campaign's secret, which readers do not have. They cannot test guesses of a barcode
    /// against it.
    /// </remarks>
    private void DeriveRemainingIds()
    {
        foreach (var row in _rows.Where(IsUnmatched).OrderBy(IsNamedInBooking))
        {
            // Skip a certificate that was created for this barcode but has been given another one since.
            // Skip a lapsed one too, so that a member who renews gets a new ticket.
            row.CertificateId = DeriveIds(row)
                .Where(id => row.Barcode is null || !HasBarcode(_holdersById.GetValueOrDefault(id)))
                .Where(id => !_holdersById.TryGetValue(id, out var holder) || !HasLapsed(FindCurrent(holder)))
                .First(id => _rowsByCertificate.TryAdd(id, row));
            row.ExistingCertificate = _holdersById.GetValueOrDefault(row.CertificateId);
        }
    }

    /// <summary>
    /// Prefers UUIDs that do not depend on the booking reference. After an erasure, only the UUID recognises the
    /// attendee, and the next file may lack that column.
    /// </summary>
    private IEnumerable<Guid> DeriveIds(PersonRow row) =>
        Enumerable
            .Range(0, IsNamedInBooking(row) ? MaxIdsPerName : 0)
            .Select(occurrence => DeriveIds(PersonRow.AddOccurrence(row.Key.Identity, occurrence)).First())
            .Where(id => !_holdersById.TryGetValue(id, out var holder) || holder.Booking?.Id == row.Booking?.Id)
            .Concat(DeriveIds(row.Identity));

    /// <summary>Skips deleted certificates, so that their attendees get new codes and the old ones stay refused.</summary>
    private IEnumerable<Guid> DeriveIds(string identity) =>
        Enumerable
            .Range(0, int.MaxValue)
            .Select(attempt => DeriveId(identity, attempt))
            .Where(id => _holdersById.GetValueOrDefault(id) is not { Deleted: true });

    private Guid DeriveId(string identity, int attempt) => _secret.GetAttendeeId($"{attempt}:{identity}");

    private void Assign(PersonRow row, Holder holder)
    {
        row.ExistingCertificate = holder;
        row.CertificateId = holder.Id;
        _rowsByCertificate.Add(holder.Id, row);
    }

    private sealed record Candidate(Holder Holder)
    {
        public PersonKey Key { get; } = PersonKey.From(Holder);
    }
}
