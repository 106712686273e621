using Actors.Importing;

namespace Actors.Permits;

/// <summary>Plans what the rows for stored permits change. All rows for one permit make one write.</summary>
/// <param name="isExport">Whether the file is an export, whose unchanged values say nothing about their origin.</param>
internal sealed class PermitUpdates(ImportTable table, ImportedKinds kinds, bool isExport, DateOnly today)
{
    private static readonly ImportProblem s_appliesEarly = new(
        "applies_early",
        Translatable(
            "The new values apply at once, also to the current term. To avoid that, "
                + "import this row when its term starts."
        )
    );
    private static readonly ImportProblem s_pastTerm = new(
        "past_term",
        Translatable("The permit was renewed after this term, so it keeps its current values.")
    );
    private static readonly ImportProblem s_endsValidity = new(
        "ends_validity",
        Translatable("This permit is valid today. With these dates, it no longer is.")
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

    private readonly ListedFields _listed = new(table);

    public static ImportProblem StaysWithdrawn { get; } =
        new("stays_withdrawn", Translatable("This permit was withdrawn, and stays withdrawn."));

    public static IEnumerable<ImportChange> ListChanges(
        ImportTable table,
        ImportedKinds kinds,
        PermitEntry old,
        PermitEntry entry
    ) =>
        PermitColumns
            .ListChanges(old, entry)
            .Concat(kinds.ListChanges(old, entry))
            .Concat(DetailColumns.ListChanges(table, old, entry));

    /// <param name="permits">The rows of each permit, with the oldest term first.</param>
    /// <remarks>
    /// Enumerate the result once. It empties the list, so that each plan takes the memory of its rows.
    /// </remarks>
    public IEnumerable<PlannedPermit> Plan(List<List<MatchedRow>> permits, QuestionList questions)
    {
        PermitTermRows.Ask(permits, today, questions);
        foreach (var rows in permits)
        {
            CompareValues(rows[^1]);
        }

        var disputed = permits.SelectMany(rows => rows).Where(row => !row.Differences.IsEmpty);
        PermitStaffEdits.Ask([.. disputed.OrderBy(row => row.Line)], questions);
        return TakeEach(permits).SelectMany(PlanPermit);

        static IEnumerable<List<MatchedRow>> TakeEach(List<List<MatchedRow>> all)
        {
            while (all is [.., var last])
            {
                all.RemoveAt(all.Count - 1);
                yield return last;
            }
        }
    }

    private static bool HasOtherValues(MatchedRow row) =>
        row.Fields.Any(name => row.Permit.Entry.GetValue(name) != row.Planned.Entry.GetValue(name));

    private static PermitEntry Merge(MatchedRow row)
    {
        var old = row.IsTransfer ? PermitHolderRules.WithoutHolder(row.Permit.Entry) : row.Permit.Entry;
        var taken = row.Fields.Where(name => !row.Kept.Any(difference => difference.Field == name));
        return row.IsPast ? old : Take(old, row, taken);
    }

    /// <remarks>A file with one column of full names takes the place of the first name too.</remarks>
    private static PermitEntry Take(PermitEntry old, MatchedRow row, IEnumerable<string> names)
    {
        var entry = old.WithValues(row.Planned.Entry, names);
        var isFullName =
            entry.LastName != old.LastName
            && !row.Fields.Contains(PermitColumns.FirstName.Name, StringComparer.Ordinal)
            && HolderChangeRules.ShareWord(old.FirstName, entry.LastName);
        return isFullName ? entry with { FirstName = "" } : entry;
    }

    private void CompareValues(MatchedRow row)
    {
        // The file of a past term must not bring back the values that a renewal has changed.
        var last = row.Permit.Entry.GetTerm();
        var isRenewed = last.Starts > row.Term.Starts && last != row.CorrectedTerm && !last.IsVersionOf(row.Term);
        row.IsPast = isRenewed && row.Term.Ends < today;
        row.Fields = _listed.List(row.Planned.Row.Source, row.Planned.Entry);
        if (!row.IsPast && !row.IsTransfer)
        {
            row.Differences = row.Differences.AddRange(PermitStaffEdits.Find(row, table, kinds));
        }
    }

    private IEnumerable<PlannedPermit> PlanPermit(List<MatchedRow> rows)
    {
        var latest = rows[^1];
        var known = latest.Permit;
        foreach (var earlier in rows.SkipLast(1))
        {
            var planned = Describe(earlier, valueChanges: []);
            yield return earlier.Planned with
            {
                Row = planned,
                SavedWithLine = latest.Line,
            };
        }

        var added = rows.SelectMany(PermitTermRows.ListAdded).DefaultIfEmpty(known.Entry.GetTerm()).ToImmutableArray();
        var replaced = rows.Select(row => row.CorrectedTerm).OfType<PermitTerm>().ToImmutableArray();
        var terms = added.Aggregate(known.Terms.RemoveAll(replaced.Contains), PermitTerms.Put);
        var merged = Merge(latest);
        var isChanged = merged != known.Entry || !terms.SequenceEqual(known.Terms);
        var baseline = CreateBaseline(rows, merged, replaced);
        var described = Describe(latest, ListChanges(table, kinds, known.Entry, merged)) with
        {
            Outcome = isChanged ? ImportOutcome.Updated : ImportOutcome.Unchanged,
        };
        var isBaselineNew = baseline != (known.Baseline ?? PermitBaselines.Empty);
        yield return new(Warn(described, latest, merged, terms), known.Number, merged.WithTerm(added[^1]))
        {
            OtherTerms = added[..^1],
            ReplacedTerms = replaced,
            IsNewHolder = latest.IsTransfer,
            Baseline = isChanged || isBaselineNew ? baseline : null,
        };
    }

    private ImportRow Describe(MatchedRow row, IEnumerable<ImportChange> valueChanges)
    {
        ImmutableArray<ImportChange> changes = [.. PermitTermRows.ListChanges(row), .. valueChanges];
        var former = row.CorrectedTerm ?? row.Permit.Terms.FirstOrDefault(row.Term.IsVersionOf);
        var described = row.Planned.Row with
        {
            Outcome = changes.IsEmpty ? ImportOutcome.Unchanged : ImportOutcome.Updated,
            Changes = changes,
        };
        return described
            .WarnIfProblem(PermitStaffEdits.FindWarning(row))
            .WarnIfProblem(
                row.Action is TermAction.Keep ? null : kinds.FindEndWarning(row.Planned.Entry, former, today)
            );
    }

    private ImportRow Warn(ImportRow described, MatchedRow row, PermitEntry merged, ImmutableArray<PermitTerm> terms)
    {
        var known = row.Permit;
        var born = known.Entry.BirthDate;
        var endsValidity = !known.IsWithdrawn && CoversToday(known.Terms) && !CoversToday(terms);
        var appliesEarly = row.Term.Starts > today && CoversToday(terms) && !RenewalMatcher.HasPurpose(known, merged);
        var needsNewSheet = !row.IsTransfer && !known.NeedsCheckCode && born is not null && born != merged.BirthDate;
        return described
            .WarnIfProblem(row.IsTransfer ? s_newHolder : null)
            .WarnIfProblem(known.IsWithdrawn ? StaysWithdrawn : null)
            .WarnIfProblem(row.IsPast && HasOtherValues(row) ? s_pastTerm : null)
            .WarnIfProblem(appliesEarly ? s_appliesEarly : null)
            .WarnIfProblem(endsValidity ? s_endsValidity : null)
            .WarnIfProblem(needsNewSheet ? s_needsNewSheet : null);
    }

    /// <summary>Remembers what the file says, also where the permit keeps something else.</summary>
    private PermitBaseline CreateBaseline(
        List<MatchedRow> rows,
        PermitEntry merged,
        ImmutableArray<PermitTerm> replaced
    )
    {
        var latest = rows[^1];
        var known = latest.Permit;
        var old = known.Baseline ?? PermitBaselines.Empty;
        var stored = known.Terms;
        var listedTerms = rows.Select(row => row.Term).Where(term => !isExport || !stored.Contains(term)).ToList();

        // Of the terms that staff have changed, the file's new dates replace those that they overlap.
        var keptTerms = old.Terms.RemoveAll(term =>
            replaced.Contains(term) || (!stored.Contains(term) && listedTerms.Exists(term.Overlaps))
        );
        var terms = listedTerms.Aggregate(keptTerms, PermitTerms.Put);
        if (latest.IsTransfer)
        {
            return new(latest.Fields, [], terms);
        }

        if (latest.IsPast)
        {
            return old with { Terms = terms };
        }

        var names = latest.Fields.RemoveAll(name =>
            isExport && known.Entry.GetValue(name) == latest.Planned.Entry.GetValue(name)
        );
        var fields = names.All(name => old.Fields.Contains(name, StringComparer.Ordinal))
            ? old.Fields
            : [.. old.Fields.Union(names, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        var listed = Take(old.GetListed(known.Entry), latest, names);
        return new PermitBaseline(fields, [], terms).WithListed(listed, merged);
    }

    private bool CoversToday(ImmutableArray<PermitTerm> terms) => terms.Any(term => term.Covers(today));
}
