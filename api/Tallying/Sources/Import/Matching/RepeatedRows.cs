using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Reduces the rows of a file to one for each ticket.</summary>
internal static class RepeatedRows
{
    /// <summary>
    /// Returns the rows that stand for tickets. Rows with the same name and address and no ticket number may be
    /// namesakes, one buyer's tickets or a mistake, so the user decides. Each nameless row of a booking is a ticket.
    /// </summary>
    public static List<PersonRow> WithoutRepetitions(
        List<PersonRow> rows,
        QuestionList questions,
        IReadOnlyList<Holder> known,
        ImportBaselines baselines
    )
    {
        const string Separate = "separate";
        const string Skip = "skip";
        var candidates = rows.FindAll(row => row.TakesPart && row.Result.Problem is null);
        foreach (var same in candidates.Where(row => !row.HasUniqueKey).GroupBy(row => row.IdentityWithoutNumber))
        {
            foreach (var (index, row) in same.OrderBy(item => !item.IsValidInShop).Index())
            {
                row.Occurrence = index;
            }
        }

        var repeated = FindRepetitions(candidates);
        if (repeated.Count == 0)
        {
            return candidates;
        }

        var question = new ImportQuestion(
            "repeated",
            Translatable("Repeated rows"),
            Translatable(
                "Rows with the same name and email address as an earlier row, such as {name}",
                repeated[0].Result.Name
            ),
            repeated.Count,
            [
                new ImportChoice(Separate, Translatable("Each row gets a ticket")),
                new ImportChoice(Skip, Translatable("Leave these rows out")),
            ]
        )
        {
            Suggestion = MayHaveBeenSkipped(repeated, known, baselines) ? null : Separate,
        };
        var isSkipped = questions.Ask(question) == Skip;
        foreach (var row in repeated)
        {
            var outcome = isSkipped ? ImportOutcome.Skipped : row.Result.Outcome;
            row.Result = row.Result.WarnIfProblem(PersonRowProblems.RepeatedRow) with { Outcome = outcome };
        }

        return candidates.FindAll(row => row.Result.Outcome is not ImportOutcome.Skipped);
    }

    /// <summary>
    /// Returns one row per ticket, and marks the other rows as duplicates or cancelled. If an attendee has both a
    /// cancelled and a valid ticket, the valid ticket's row is returned.
    /// </summary>
    public static List<PersonRow> WithoutDuplicates(List<PersonRow> rows)
    {
        var firsts = new Dictionary<string, PersonRow>();
        var valid = rows.Where(row => row.IsValidInShop)
            .SelectMany(row => new[] { row.Identity, row.Key.Identity })
            .ToHashSet();
        foreach (var row in rows.OrderBy(row => !row.IsValidInShop))
        {
            var isSuperseded = !row.IsValidInShop && valid.Contains(row.Identity);
            if (!isSuperseded && firsts.TryAdd(row.Identity, row))
            {
                continue;
            }

            if (!row.IsValidInShop)
            {
                var warning = GetConflictWarning(row, firsts.GetValueOrDefault(row.Identity));
                row.Result = row.Result.WarnIfProblem(warning) with { Outcome = ImportOutcome.Cancelled };
            }
            else
            {
                row.Result = row.Result.RejectIfProblem(CreateDuplicateProblem(firsts[row.Identity]));
            }
        }

        return [.. firsts.Values];
    }

    /// <summary>A list with quantities needs a line for each ticket type, so that is no repetition.</summary>
    private static List<PersonRow> FindRepetitions(List<PersonRow> rows) =>
        [
            .. rows.Where(row => row is { HasUniqueKey: false, IsValidInShop: true, Key.Name: not "" })
                .GroupBy(row => (row.IdentityWithoutNumber, row.Quantity is null ? null : row.Type?.Id))
                .SelectMany(same => same.Where(row => row.Result.Source.Line != same.First().Result.Source.Line))
                .OrderBy(row => row.Result.Source.Line),
        ];

    /// <summary>
    /// Returns whether a repeated row was never imported although its attendee has a ticket. Answers are not stored, so
    /// suggesting a ticket for it could reverse an earlier decision to leave it out.
    /// </summary>
    private static bool MayHaveBeenSkipped(
        List<PersonRow> repeated,
        IReadOnlyList<Holder> known,
        ImportBaselines baselines
    )
    {
        var imported = known.Select(holder => baselines.FindIdentity(holder.Id)).ToHashSet();
        var ticketCounts = known
            .Where(holder => !holder.Revoked)
            .CountBy(holder => PersonKey.From(holder).Identity)
            .ToDictionary();
        return repeated
            .Where(row => !imported.Contains(baselines.HashIdentity(row)))
            .Where(row => ticketCounts.GetValueOrDefault(row.Key.Identity) <= row.Occurrence)
            .Any(row =>
                ticketCounts.ContainsKey(row.Key.Identity) || imported.Contains(baselines.HashNameAndEmail(row))
            );
    }

    /// <summary>
    /// Returns a warning if the barcode of a cancelled or held row is valid in another row. The valid row wins, because
    /// a shop may reissue a ticket with the same barcode.
    /// </summary>
    private static ImportProblem? GetConflictWarning(PersonRow ignored, PersonRow? used)
    {
        if (ignored.Barcode is null || used is not { IsValidInShop: true })
        {
            return null;
        }

        return new(
            "barcode_status_conflict",
            Translatable(
                "This row is cancelled, unpaid or blocked, but line {line} has the same barcode and is valid, so this "
                    + "row is ignored. Check the ticket in your shop.",
                used.Result.Source.Line
            )
        );
    }

    private static ImportProblem CreateDuplicateProblem(PersonRow first)
    {
        var line = first.Result.Source.Line;
        if (first.Barcode is not null)
        {
            return new("duplicate", Translatable("Same barcode as on line {line}.", line));
        }

        return first.Key.TicketNumber.Length == 0
            ? new("duplicate", Translatable("Same ticket as on line {line}.", line))
            : new("duplicate", Translatable("Same ticket number as on line {line}.", line));
    }
}
