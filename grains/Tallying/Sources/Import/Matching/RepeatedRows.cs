using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reduces the rows of a file to one for each ticket.</summary>
internal static class RepeatedRows
{
    private const string Separate = "separate";
    private const string Skip = "skip";

    /// <summary>Returns all rows. Those that only repeat another have their final outcome.</summary>
    public static PlannedRow[] Resolve(
        IReadOnlyList<IncomingTicket> incoming,
        QuestionList questions,
        EventTickets known,
        ImportBaselines baselines
    )
    {
        var rows = incoming.Select((ticket, position) => new PlannedRow(position, ticket)).ToArray();
        Record(NumberEqualRows(ListRemaining(rows)));
        Record(AskAboutRepetitions(ListRemaining(rows), questions, known, baselines));
        Record(DropDuplicates(ListRemaining(rows)));
        return rows;

        void Record(IEnumerable<PlannedRow> decided)
        {
            foreach (var row in decided)
            {
                rows[row.Position] = row;
            }
        }
    }

    /// <summary>Returns the rows that still stand for a ticket, valid ones first.</summary>
    public static List<PlannedRow> ListRemaining(IEnumerable<PlannedRow> rows)
    {
        var remaining = rows.Where(row => row.Result.Outcome is ImportOutcome.New).ToList();
        return remaining.TrueForAll(row => row.IsValid) ? remaining : [.. remaining.OrderBy(row => !row.IsValid)];
    }

    private static IEnumerable<PlannedRow> NumberEqualRows(List<PlannedRow> rows) =>
        Occurrences
            .Group(rows)
            .Where(same => same.Count() > 1)
            .SelectMany(same => same.Select((row, index) => row with { Occurrence = index }));

    /// <summary>
    /// Rows with the same name and address and no ticket number may be namesakes, one buyer's tickets or a mistake, so
    /// the user decides. Each nameless row of a booking is a ticket.
    /// </summary>
    private static IEnumerable<PlannedRow> AskAboutRepetitions(
        List<PlannedRow> rows,
        QuestionList questions,
        EventTickets known,
        ImportBaselines baselines
    )
    {
        var repeated = FindRepetitions(rows);
        if (repeated.Count == 0)
        {
            return [];
        }

        var question = new ImportQuestion(
            "repeated",
            Translatable("Repeated rows"),
            Translatable("Rows that repeat the attendee of an earlier row, such as {name}", repeated[0].Result.Name),
            repeated.Count,
            [
                new ImportChoice(Separate, Translatable("Each row gets a ticket")),
                new ImportChoice(Skip, Translatable("Leave these rows out")),
            ]
        )
        {
            Suggestion = MayHaveBeenSkipped(repeated, known, baselines) ? null : Separate,
        };
        var outcome = questions.Ask(question) == Skip ? ImportOutcome.Skipped : ImportOutcome.New;
        return repeated.Select(row =>
            row.Warn(row.Key.Email.Length > 0 ? AttendeeRowProblems.RepeatedRow : AttendeeRowProblems.RepeatedName)
                .WithOutcome(outcome)
        );
    }

    /// <summary>Of several rows for one ticket, the first valid one applies.</summary>
    private static IEnumerable<PlannedRow> DropDuplicates(List<PlannedRow> rows)
    {
        var firsts = new Dictionary<string, PlannedRow>(rows.Count);
        var valid = new Lazy<HashSet<string>>(() =>
            [.. rows.Where(row => row.IsValid).SelectMany(row => new[] { row.Identity, row.Key.Identity })]
        );
        foreach (var row in rows)
        {
            var isSuperseded = !row.IsValid && valid.Value.Contains(row.Identity);
            if (!isSuperseded && firsts.TryAdd(row.Identity, row))
            {
                continue;
            }

            if (!row.IsValid)
            {
                var warning = GetConflictWarning(row, firsts.GetValueOrDefault(row.Identity));
                yield return row.Warn(warning).WithOutcome(ImportOutcome.Cancelled);
            }
            else
            {
                yield return row.Refuse(CreateDuplicateProblem(firsts[row.Identity]));
            }
        }
    }

    /// <summary>A list with quantities needs a line for each ticket type, so that is no repetition.</summary>
    private static List<PlannedRow> FindRepetitions(List<PlannedRow> rows) =>
        [
            .. Occurrences
                .Group(rows.Where(row => row is { IsValid: true, Key.Name: not "" }))
                .Where(same => same.Count() > 1)
                .SelectMany(same => same.GroupBy(row => row.Incoming.Quantity is null ? null : row.Type?.Id))
                .SelectMany(same => same.Where(row => row.Line != same.First().Line))
                .OrderBy(row => row.Line),
        ];

    /// <summary>
    /// Returns whether a repeated row was never imported although its attendee has a ticket. Answers are not stored, so
    /// suggesting a ticket for it could reverse an earlier decision to leave it out.
    /// </summary>
    private static bool MayHaveBeenSkipped(List<PlannedRow> repeated, EventTickets known, ImportBaselines baselines)
    {
        known.Lookups?.Names.UnionWith(repeated.Select(row => row.Key.Name));
        var imported = known.Tickets.Select(ticket => baselines.FindIdentity(ticket.Id)).ToHashSet();
        var ticketCounts = known
            .Tickets.Where(ticket => !ticket.Revoked)
            .CountBy(ticket => PersonKey.From(ticket).Identity)
            .ToDictionary();
        return repeated
            .Where(row => !imported.Contains(baselines.HashIdentity(row)))
            .Any(row => HasFewerTicketsThanRows(row) || WasImportedInSameOrder(row));

        bool HasFewerTicketsThanRows(PlannedRow row) =>
            ticketCounts.GetValueOrDefault(row.Key.Identity) <= row.Occurrence
            && (ticketCounts.ContainsKey(row.Key.Identity) || imported.Contains(baselines.HashNameAndEmail(row)));

        // The count includes the attendee's tickets in other orders, which these rows cannot take.
        bool WasImportedInSameOrder(PlannedRow row) =>
            row.HasBookingReference && imported.Contains(baselines.HashIdentity(row.IdentityWithoutNumber));
    }

    /// <summary>
    /// Returns a warning if the barcode of a cancelled or held row is valid in another row. The valid row wins, because
    /// a shop may reissue a ticket with the same barcode.
    /// </summary>
    private static ImportProblem? GetConflictWarning(PlannedRow ignored, PlannedRow? used)
    {
        if (ignored.Barcode is null || used is not { IsValid: true })
        {
            return null;
        }

        return new(
            "barcode_status_conflict",
            Translatable(
                "This row is cancelled, unpaid or blocked, but line {line} has the same barcode and is valid, so this "
                    + "row is ignored. Check the ticket in your shop.",
                used.Line
            )
        );
    }

    private static ImportProblem CreateDuplicateProblem(PlannedRow first)
    {
        var line = first.Line;
        if (first.Barcode is not null)
        {
            return new("duplicate", Translatable("Same barcode as on line {line}.", line));
        }

        return first.Key.TicketNumber.Length == 0
            ? new("duplicate", Translatable("Same ticket as on line {line}.", line))
            : new("duplicate", Translatable("Same ticket number as on line {line}.", line));
    }
}
