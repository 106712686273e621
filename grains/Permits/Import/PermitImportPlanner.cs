using Actors.Importing;

namespace Actors.Permits;

/// <summary>Decides what an import does with each row. <see cref="Plan"/> is a pure function.</summary>
public sealed class PermitImportPlanner
{
    private static readonly ImportProblem s_numberAssigned = new(
        "number_assigned",
        Translatable(
            "Your own numbers are kept as references, and new ones are assigned. The public check accepts both."
        )
    )
    {
        IsAboutFile = true,
    };
    private static readonly ImportProblem s_appliesEarly = new(
        "applies_early",
        Translatable(
            "The new values apply at once, also to the current term. To avoid that, "
                + "import this row when its term starts."
        )
    );
    private static readonly ImportProblem s_staysWithdrawn = new(
        "stays_withdrawn",
        Translatable("This permit was withdrawn, and stays withdrawn.")
    );
    private static readonly ImportProblem s_notWithdrawn = new(
        "not_withdrawn",
        Translatable("This permit is already in the list. To end it, withdraw it on its page.")
    );
    private static readonly ImportProblem s_endsValidity = new(
        "ends_validity",
        Translatable("This permit is valid today. With these dates, it no longer is.")
    );
    private static readonly ImportProblem s_termOverlaps = new(
        "term_overlaps",
        Translatable(
            "This row adds a term that overlaps another. If it is a correction, remove the wrong term afterwards."
        )
    );
    private static readonly ImportProblem s_needsNewSheet = new(
        "needs_new_sheet",
        Translatable("The date of birth changes, so the holder needs a new sheet or link.")
    );
    private static readonly ImportProblem s_newHolder = new(
        "new_holder",
        Translatable(
            "The former holder’s sheet, link and QR code stop working. Undoing the import does not change that."
        )
    );
    private static readonly ImportProblem s_localeIgnored = new(
        "locale_ignored",
        Translatable(
            "The language is not recognised, so it is left out. Use one of these: {codes}.",
            string.Join(", ", Languages.All)
        )
    );
    private static readonly ImportProblem s_emailIgnored = new(
        "email_ignored",
        Translatable("The email address is not valid, so it is left out.")
    );

    /// <summary>The lines of each permit. A permit without a number is identified by its values.</summary>
    private readonly Dictionary<(long? Number, PermitEntry? Entry), List<(int Line, PermitEntry Entry)>> _lines = [];
    private readonly ImportTable _table;
    private readonly PermitMatcher _matcher;
    private readonly IReadOnlySet<long> _sourceNumbers;
    private readonly DateOnly _today;
    private readonly ExportedPermitColumns? _export;

    private PermitImportPlanner(
        ImportTable table,
        PermitMatcher matcher,
        IReadOnlySet<long> sourceNumbers,
        DateOnly today
    )
    {
        _table = table;
        _matcher = matcher;
        _sourceNumbers = sourceNumbers;
        _today = today;
        _export = ExportedPermitColumns.Find(table);
    }

    /// <param name="sourceNumbers">The numbers in the file that belong to permits from a source.</param>
    /// <param name="retiredLines">The lines that <see cref="RetiredPermits"/> found in an earlier plan.</param>
    public static PermitImportPlan Plan(
        ImportTable table,
        IReadOnlyList<KnownPermit> stored,
        IReadOnlySet<long> sourceNumbers,
        IReadOnlySet<int> retiredLines,
        DateOnly today
    )
    {
        var questions = new QuestionList(table);
        table = PermitCells.Resolve(table, stored, questions);
        var planner = new PermitImportPlanner(table, new PermitMatcher(stored), sourceNumbers, today);
        return new PermitImportPlan(planner.PlanRows(stored, retiredLines, questions), questions.Questions);
    }

    private PlannedPermit[] PlanRows(
        IReadOnlyList<KnownPermit> stored,
        IReadOnlySet<int> retiredLines,
        QuestionList questions
    )
    {
        var screening = new RowScreening(
            _export?.Table ?? DetailColumns.Unmap(_table),
            questions,
            StatusChoices.ForMembers,
            (_, text) => text
        );
        var plan = _table.Rows.Select(row => PlanRow(row, screening)).ToArray();
        if (HolderQuestion.Ask(_table, questions) is { } problem)
        {
            return Array.ConvertAll(plan, planned =>
                planned with
                {
                    Row = (planned.Row with { Warnings = [] }).RejectIfProblem(problem),
                }
            );
        }

        plan = UnreadableNumbers.Ask(plan, _table, questions);
        var corrections = PermitCorrections.Ask(plan, stored, questions);
        var combined = PermitTermRows.Combine(Array.ConvertAll(plan, Correct), stored);
        return PermitDuplicateWarnings.Add(Array.ConvertAll(combined, RejectIfRetired), stored);

        PlannedPermit RejectIfRetired(PlannedPermit planned)
        {
            if (!retiredLines.Contains(planned.SavedWithLine ?? planned.Row.Source.Line))
            {
                return planned;
            }

            var row = planned.Row with { Warnings = [] };
            return planned with { Row = row.RejectIfProblem(PermitRefusals.NumberRetired) };
        }

        PlannedPermit Correct(PlannedPermit planned)
        {
            if (!corrections.TryGetValue(planned.Row.Source.Line, out var chosen))
            {
                return planned;
            }

            var row = planned.Row with { Problem = null, Warnings = [] };
            var warned = row.WarnIfProblem(screening.FindWarning(row.Source));
            return PlanUpdate(warned, chosen.Permit, planned.Entry, chosen.IsNewHolder);
        }
    }

    /// <summary>An empty cell or a missing column keeps the stored value, unless it is a former holder's.</summary>
    private PlannedPermit PlanUpdate(ImportRow row, KnownPermit known, PermitEntry entry, bool isNewHolder)
    {
        var term = entry.GetTerm();
        var terms = known.Terms.Put(term);
        var old = known.Entry.WithTerm(term);

        // The file of a past term must not bring back the values that a renewal has changed.
        var isPast = term != terms[^1] && term.Ends < _today;
        var isTransfer = isNewHolder && !isPast;
        var kept = isTransfer ? known with { Entry = PermitHolderRules.WithoutHolder(known.Entry) } : known;
        var merged = isPast ? old : kept.Merge(entry);
        var compared = row with
        {
            Outcome = known.Has(merged) ? ImportOutcome.Unchanged : ImportOutcome.Updated,
            Changes =
            [
                .. PermitTermRows.ListChanges(known, term),
                .. PermitColumns.ListChanges(old, merged),
                .. DetailColumns.ListChanges(_table, old, merged),
            ],
        };
        var endsValidity = !known.IsWithdrawn && CoversToday(known.Terms) && !CoversToday(terms);
        var appliesEarly = term.Starts > _today && CoversToday(terms) && !RenewalMatcher.HasPurpose(known, merged);
        var needsNewSheet =
            !isTransfer && !known.NeedsCheckCode && old.BirthDate is not null && old.BirthDate != merged.BirthDate;
        var warned = compared
            .WarnIfProblem(isTransfer ? s_newHolder : null)
            .WarnIfProblem(known.IsWithdrawn ? s_staysWithdrawn : null)
            .WarnIfProblem(!known.HasSameTerm(entry) && known.Overlaps(entry) ? s_termOverlaps : null)
            .WarnIfProblem(appliesEarly ? s_appliesEarly : null)
            .WarnIfProblem(endsValidity ? s_endsValidity : null)
            .WarnIfProblem(needsNewSheet ? s_needsNewSheet : null)
            .WarnIfProblem(FindEndWarning(merged, known.Terms.FirstOrDefault(term.IsVersionOf)));
        return new(warned, known.Number, merged) { IsNewHolder = isTransfer };
    }

    private ImportProblem? FindEndWarning(PermitEntry entry, PermitTerm? old) =>
        PermitRequestRules.FindEndWarning(entry.Ends, old?.Ends, _today) is { } text ? new("distant_end", text) : null;

    private bool CoversToday(ImmutableArray<PermitTerm> terms) => terms.Any(term => term.Covers(_today));

    /// <summary>Directs a row to the renewal that was issued for it as a separate permit, if there is one.</summary>
    /// <remarks>The office's file has the renewed permit's number, which such a renewal has as its reference.</remarks>
    private PermitRequest ResolveSeparateRenewal(PermitRequest request)
    {
        var entry = request.ToEntry();
        if (request.Number is not { } number || _matcher.Find(number, entry)?.HasSameTerm(entry) == true)
        {
            return request;
        }

        var renewal = request with { Number = null, Reference = ImportRow.JoinDetails($"{number}", entry.Reference) };
        var isRenewal = _matcher.Find(number: null, renewal.ToEntry())?.Entry.Reference == renewal.Reference;
        return isRenewal ? renewal : request;
    }

    private PlannedPermit PlanRow(SheetRow source, RowScreening screening)
    {
        var read = PermitColumns.Read(_table, source, _today);
        var request = ResolveSeparateRenewal(read);
        var entry = request.ToEntry();
        var known = _matcher.Find(request.Number, entry, permit => IsTakenByAnother(permit, entry));
        var number = known?.Number ?? request.Number;
        var period = request is { Starts: { } starts, Ends: { } ends } ? $"{starts:O} – {ends:O}" : null;
        var born = $"{request.BirthDate:O}";
        var details = ImportRow.JoinDetails($"{number}", entry.Reference, born, period);
        var row = new ImportRow(source, $"{entry.FirstName} {entry.LastName}".Trim(), details, ImportOutcome.New);

        if (_export?.IsFromSource(source) == true)
        {
            return new(
                row.WarnIfProblem(PermitRefusals.FromSource) with
                {
                    Outcome = ImportOutcome.Skipped,
                },
                number,
                entry
            );
        }

        var status = _export?.IsWithdrawn(source) == true ? RowStatus.Cancelled : screening.GetStatus(source);
        if (status is not RowStatus.Valid)
        {
            var outcome = status is RowStatus.Undecided ? ImportOutcome.Undecided : ImportOutcome.Skipped;
            var isStillListed = outcome is ImportOutcome.Skipped && known is { IsWithdrawn: false };
            row = row.WarnIfProblem(screening.FindReasonOrStatus(source))
                .WarnIfProblem(isStillListed ? s_notWithdrawn : null);
            row = row.WarnIfProblem(known is { IsWithdrawn: true } ? s_staysWithdrawn : null);
            return new(row with { Outcome = outcome }, number, entry);
        }

        if ((Validate(source, read) ?? Claim(source.Line, number, entry, known)) is { } problem)
        {
            return new(row.RejectIfProblem(problem), number, entry);
        }

        var isLocaleIgnored = entry.Locale is null && _table.GetCell(source, PermitColumns.Locale).Length > 0;
        var isEmailIgnored = entry.Email is null && _table.GetCell(source, PermitColumns.Email).Length > 0;
        row = row.WarnIfProblem(screening.FindWarning(source))
            .WarnIfProblem(isEmailIgnored ? s_emailIgnored : null)
            .WarnIfProblem(isLocaleIgnored ? s_localeIgnored : null);
        if (known is not null)
        {
            return PlanUpdate(row, known, entry, isNewHolder: false);
        }

        var hasOwnNumber = number is null && _table.GetCell(source, PermitColumns.Number).Length > 0;
        row = row.WarnIfProblem(FindEndWarning(entry, old: null)).WarnIfProblem(hasOwnNumber ? s_numberAssigned : null);
        return new(row, number, entry);
    }

    /// <summary>Returns whether an earlier line gives a permit's term values that contradict an entry.</summary>
    private bool IsTakenByAnother(KnownPermit permit, PermitEntry entry) =>
        _lines.TryGetValue((permit.Number, null), out var claims)
        && claims.Exists(claim =>
            claim.Entry.GetTerm().IsVersionOf(entry.GetTerm()) && !PermitMatcher.MayBeSamePermit(claim.Entry, entry)
        );

    private ImportProblem? Validate(SheetRow source, PermitRequest request)
    {
        var problem = _table.Validate(source, PermitColumns.Number, PermitColumns.Siret)
            ?? PermitCells.FindDateProblem(_table, source, _today);
        if (problem is not null || request.FindError(_today) is not { } error)
        {
            return problem;
        }

        return new ImportProblem("invalid", error.Text);
    }

    /// <summary>Reserves a permit's term for a line, unless it belongs to another person or an earlier line.</summary>
    private ImportProblem? Claim(int line, long? number, PermitEntry entry, KnownPermit? known)
    {
        if (known is not null && !PermitMatcher.HasSameHolder(known.Entry, entry))
        {
            var text = Translatable(
                "This number belongs to {name}. For the same holder, write the name that way. "
                    + "Otherwise, use another number.",
                $"{known.Entry.FirstName} {known.Entry.LastName}".Trim()
            );
            return PermitRefusals.NumberTaken with { Text = text };
        }

        if (known is null && number is { } given && _sourceNumbers.Contains(given))
        {
            return PermitRefusals.NumberTaken;
        }

        var identity = (number, number is null ? entry : null);
        _lines.TryAdd(identity, []);
        var claims = _lines[identity];
        foreach (var claim in claims)
        {
            if (claim.Entry.GetTerm().IsVersionOf(entry.GetTerm()) || !PermitMatcher.HasSameHolder(claim.Entry, entry))
            {
                return new ImportProblem("duplicate", Translatable("Same permit as on line {line}.", claim.Line));
            }
        }

        claims.Add((line, entry));
        return null;
    }
}
