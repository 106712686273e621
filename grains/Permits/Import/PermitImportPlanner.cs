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
    private static readonly ImportProblem s_numberKept = new(
        "number_kept",
        Translatable("The permit keeps its number. To change the number, delete the permit and import the row again.")
    );
    private static readonly ImportProblem s_notWithdrawn = new(
        "not_withdrawn",
        Translatable("This permit is already in the list. To end it, withdraw it on its page.")
    );
    private static readonly ImportProblem s_formerHolder = new(
        "former_holder",
        Translatable("This permit has been given to a new holder.")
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
    private readonly Dictionary<(long? Number, PermitEntry? Entry), (int Line, PermitEntry Entry)[]> _lines = [];
    private readonly ImportTable _table;
    private readonly ListedFields _fields;
    private readonly Dictionary<long, KnownPermit> _stored;
    private readonly PermitMatcher _matcher;

    /// <summary>Has the permits that staff have changed since their import, as they were imported.</summary>
    private readonly PermitMatcher _listedMatcher;
    private readonly IReadOnlySet<long> _sourceNumbers;
    private readonly ImportedKinds _kinds;
    private readonly DateOnly _today;
    private readonly ExportedPermitColumns? _export;

    private PermitImportPlanner(
        ImportTable table,
        IReadOnlyList<KnownPermit> stored,
        IReadOnlySet<long> sourceNumbers,
        ImportedKinds kinds,
        DateOnly today
    )
    {
        _table = table;
        _fields = new(table);
        _stored = stored.ToDictionary(permit => permit.Number);
        _matcher = new(stored);
        _listedMatcher = new([.. stored.Select(permit => permit.FindAsListed()).OfType<KnownPermit>()]);
        _sourceNumbers = sourceNumbers;
        _kinds = kinds;
        _today = today;
        _export = ExportedPermitColumns.Find(table);
    }

    /// <param name="sourceNumbers">The numbers in the file that belong to permits from a source.</param>
    /// <param name="retiredLines">The lines that <see cref="RetiredPermits"/> found in an earlier plan.</param>
    /// <param name="officeKinds">The kinds that the office has, or null for none.</param>
    public static PermitImportPlan Plan(
        ImportTable table,
        IReadOnlyList<KnownPermit> stored,
        IReadOnlySet<long> sourceNumbers,
        IReadOnlySet<int> retiredLines,
        DateOnly today,
        ImmutableArray<PermitKind>? officeKinds = null
    )
    {
        var questions = new QuestionList(table);
        table = PermitCells.Resolve(table, stored, questions);
        var kinds = new ImportedKinds(table, officeKinds ?? [], questions);
        var planner = new PermitImportPlanner(kinds.Table, stored, sourceNumbers, kinds, today);
        var plan = planner.PlanRows(stored, retiredLines, questions);
        return new PermitImportPlan(plan, questions.Questions) { NewKinds = kinds.ListCreated(plan) };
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
        var plan = MatchRows(screening);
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
        var corrections = PermitCorrections.Ask(plan, stored, _kinds, questions);
        Replace(plan, plan.Select(Correct));
        PlanPermits(plan, questions);
        Replace(plan, plan.Select(RejectIfRetired));
        return PermitDuplicateWarnings.Add(plan, stored);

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

            if (chosen.IsSkipped)
            {
                return planned with
                {
                    Row = planned.Row with { Outcome = ImportOutcome.Skipped, Warnings = [s_formerHolder] },
                };
            }

            // The other warnings of a new row do not apply to a stored permit.
            var row = planned.Row with { Outcome = ImportOutcome.Updated, Problem = null, Warnings = [] };
            var hasOtherNumber = (planned.Number ?? chosen.Number) != chosen.Number;

            // As a reference, the office's own number finds the permit in later files.
            var becomesReference = hasOtherNumber && PermitNumbers.LooksAssigned(chosen.Number);
            var reference = ImportRow.JoinDetails($"{planned.Number}", planned.Entry.Reference);
            return planned with
            {
                Row = WarnAboutCells(row.WarnIfProblem(hasOtherNumber ? s_numberKept : null), planned.Entry, screening),
                Entry = becomesReference ? planned.Entry with { Reference = reference } : planned.Entry,
                Number = chosen.Number,
                IsConfirmed = true,
                IsNewHolder = chosen.IsNewHolder,
            };
        }
    }

    /// <summary>
    /// Finds each row's permit. A changed row must not take the permit that a later row describes exactly.
    /// </summary>
    private PlannedPermit[] MatchRows(RowScreening screening)
    {
        var plan = _table.Rows.Select(row => PlanRow(row, screening, defersChanged: true)).ToArray();
        for (var index = 0; index < plan.Length; index++)
        {
            plan[index] ??= PlanRow(_table.Rows[index], screening, defersChanged: false);
        }

        _lines.Clear();
        _lines.TrimExcess();
        return plan!;
    }

    /// <summary>
    /// Makes one write of the rows for each permit. Until then, a stored permit's rows count as updated.
    /// </summary>
    private void PlanPermits(PlannedPermit[] plan, QuestionList questions)
    {
        var matched = PermitSeries
            .Group([.. plan.Where(planned => planned.Row.Outcome is ImportOutcome.Updated)])
            .Select(rows => rows.ConvertAll(planned => new MatchedRow(planned, _stored[planned.Number!.Value])))
            .ToList();
        var added = PermitSeries
            .Group([.. plan.Where(planned => planned.Row.Outcome is ImportOutcome.New)])
            .SelectMany(rows => PermitSeries.PlanNew(rows, _fields));
        Replace(plan, added);
        Replace(
            plan,
            new PermitUpdates(_table, _kinds, isExport: _export is not null, _today).Plan(matched, questions)
        );
    }

    /// <summary>
    /// Puts each row in the place of its line. A copy for each step would hold a large plan several times.
    /// </summary>
    private static void Replace(PlannedPermit[] plan, IEnumerable<PlannedPermit> rows)
    {
        var places = plan.Index().ToDictionary(item => item.Item.Row.Source.Line, item => item.Index);
        foreach (var planned in rows)
        {
            plan[places[planned.Row.Source.Line]] = planned;
        }
    }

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

    /// <param name="defersChanged">Whether to return null for a row that only resembles its permit.</param>
    private PlannedPermit? PlanRow(SheetRow source, RowScreening screening, bool defersChanged)
    {
        var read = _kinds.Complete(PermitColumns.Read(_table, source, _today), source, _matcher);
        var request = ResolveSeparateRenewal(read);
        var entry = request.ToEntry();
        var (known, isExact) = Match(source, request.Number, entry);
        if (defersChanged && known is not null && !isExact)
        {
            return null;
        }

        entry = known?.ShareValues(entry) ?? entry;
        var number = known?.Number ?? request.Number;
        var period = request is { Starts: { } starts, Ends: { } ends }
            ? PermitTermRows.Describe(new PermitTerm(starts, ends))
            : null;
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
            row = row.WarnIfProblem(known is { IsWithdrawn: true } ? PermitUpdates.StaysWithdrawn : null);
            return new(row with { Outcome = outcome }, number, entry);
        }

        var invalid = _kinds.FindProblem(source, entry, known) ?? Validate(source, read);
        if ((invalid ?? Claim(source.Line, number, entry, known)) is { } problem)
        {
            return new(row.RejectIfProblem(problem), number, entry);
        }

        row = WarnAboutCells(row, entry, screening);
        if (known is not null)
        {
            return new(row with { Outcome = ImportOutcome.Updated }, number, entry);
        }

        var hasOwnNumber = number is null && _table.GetCell(source, PermitColumns.Number).Length > 0;
        row = row.WarnIfProblem(_kinds.FindEndWarning(entry, old: null, _today))
            .WarnIfProblem(hasOwnNumber ? s_numberAssigned : null);
        return new(row, number, entry);
    }

    private ImportRow WarnAboutCells(ImportRow row, PermitEntry entry, RowScreening screening)
    {
        var isLocaleIgnored = entry.Locale is null && _table.GetCell(row.Source, PermitColumns.Locale).Length > 0;
        var isEmailIgnored = entry.Email is null && _table.GetCell(row.Source, PermitColumns.Email).Length > 0;
        return row.WarnIfProblem(screening.FindWarning(row.Source))
            .WarnIfProblem(isEmailIgnored ? s_emailIgnored : null)
            .WarnIfProblem(isLocaleIgnored ? s_localeIgnored : null);
    }

    /// <summary>Finds a row's permit by its current values, or by those it had before staff changed it.</summary>
    /// <returns>The permit, and whether the row has its number or exactly those values.</returns>
    private (KnownPermit? Permit, bool IsExact) Match(SheetRow source, long? number, PermitEntry entry)
    {
        var current = Find(_matcher, number, entry);
        if (number is not null || HasValues(current))
        {
            return (current, true);
        }

        var listed = Find(_listedMatcher, number, entry);
        var isExact = HasValues(listed);
        return listed is not null && (isExact || current is null)
            ? (_stored[listed.Number], isExact)
            : (current, false);

        bool HasValues(KnownPermit? permit) =>
            permit is not null
            && permit.Terms.Contains(entry.GetTerm())
            && permit.Entry.WithValues(entry, _fields.List(source, entry)) == permit.Entry;
    }

    /// <summary>Prefers a permit that no other line has. Without one, the row repeats that line.</summary>
    private KnownPermit? Find(PermitMatcher matcher, long? number, PermitEntry entry)
    {
        var found = matcher.Find(number, entry, permit => IsTakenByAnother(permit, entry));
        return found is not null && IsClaimed(found) ? matcher.Find(number, entry, IsClaimed) ?? found : found;

        bool IsClaimed(KnownPermit permit) => ListClaims(permit, entry).Any();
    }

    /// <summary>Returns whether another line gives a permit's term values that contradict an entry.</summary>
    private bool IsTakenByAnother(KnownPermit permit, PermitEntry entry) =>
        ListClaims(permit, entry)
            .Any(claim =>
                !PermitMatcher.MayBeSamePermit(claim, entry) || !(permit with { Entry = claim }).IsHeldBy(entry)
            );

    /// <summary>Returns the values that other lines give to the term of a permit which an entry describes.</summary>
    private IEnumerable<PermitEntry> ListClaims(KnownPermit permit, PermitEntry entry) =>
        _lines
            .GetValueOrDefault((permit.Number, null), [])
            .Select(claim => claim.Entry)
            .Where(claim => claim.GetTerm().IsVersionOf(entry.GetTerm()));

    private ImportProblem? Validate(SheetRow source, PermitRequest request)
    {
        var problem = _table.Validate(source, PermitColumns.Number, PermitColumns.Siret)
            ?? CellErrors.Find(_table, source, except: PermitColumns.Number)
            ?? PermitCells.FindDateProblem(_table, source, _today);
        if (problem is not null || request.FindError(_today) is not { } error)
        {
            return problem;
        }

        return new ImportProblem("invalid", error.Text);
    }

    private static bool WasListedFor(KnownPermit permit, PermitEntry entry) =>
        permit.FindAsListed() is { } listed && PermitMatcher.HasSameHolder(listed.Entry, entry);

    /// <summary>Reserves a permit's term for a line, unless it belongs to another person or an earlier line.</summary>
    private ImportProblem? Claim(int line, long? number, PermitEntry entry, KnownPermit? known)
    {
        if (known is not null && !PermitMatcher.HasSameHolder(known.Entry, entry) && !WasListedFor(known, entry))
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
        var claims = _lines.GetValueOrDefault(identity, []);
        foreach (var claim in claims)
        {
            if (
                claim.Entry.GetTerm().IsVersionOf(entry.GetTerm())
                || !PermitMatcher.HasSameHolder(claim.Entry, entry)
                || !PermitKinds.AreCompatible(claim.Entry, entry)
            )
            {
                var text = number is null
                    ? Translatable(
                        "Same permit as on line {line}. If another column tells the two apart, import or keep that column.",
                        claim.Line
                    )
                    : Translatable("Same permit as on line {line}.", claim.Line);
                return new ImportProblem("duplicate", text);
            }
        }

        _lines[identity] = [.. claims, (line, entry)];
        return null;
    }
}
