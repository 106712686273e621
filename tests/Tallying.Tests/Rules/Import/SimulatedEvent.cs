using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

/// <summary>An event in memory. It carries out what the planner and the undo rules decide.</summary>
internal sealed class SimulatedEvent
{
    public const string TimeZoneId = "Europe/Paris";

    private readonly Dictionary<Guid, string> _baselines = [];
    private readonly List<Guid> _added = [];
    private readonly List<TicketBeforeImport> _changed = [];

    public SimulatedEvent() => Tickets = new(Secret);

    public static CertificateSecret Secret { get; } = new([.. new byte[32]]);

    public SimulatedTickets Tickets { get; }

    public EntryRules Rules { get; private set; } = EntryRules.CreateDefault(TimeZoneId);

    public DateTimeOffset Now { get; set; }

    public HashSet<Guid> Used { get; } = [];

    public Dictionary<Guid, ImmutableArray<TextPair>> SignUpAnswers { get; } = [];

    /// <summary>Returns a file whose first line has the headers, and whose suggestions are accepted.</summary>
    public static ImportTable CreateTable(IEnumerable<IEnumerable<string>> lines)
    {
        var rows = lines.Select((cells, index) => new SheetRow(index + 1, [.. cells]));
        var sheet = new Sheet("CSV", [.. rows.Where(row => row.FilledCount > 0)]);
        return ImportTable.FromBestSheet([sheet], AttendeeFields.All, sheet.Name, headerLine: 1) with
        {
            AcceptsSuggestions = true,
        };
    }

    public void ChangeRules(EntryRulesChange change) => Rules = EntryRulesEditor.Apply(Rules, change);

    public ImportPlan Plan(ImportTable table)
    {
        var rules = new EntryRulesHistory(Revision: 0, [Rules], HighestLimit: 1);
        var baselines = _baselines.ToDictionary(pair => pair.Key, pair => Encoding.UTF8.GetBytes(pair.Value));
        var known = new EventTickets(Secret, rules, Tickets.List(), baselines)
        {
            Sessions = Tickets.Sessions,
            Now = Now,
            Used = Used,
            SignUpAnswers = SignUpAnswers,
        };
        return ImportPlanner.Plan(AttendeeFileReader.Read(table, known), known);
    }

    public void Apply(ImportPlan plan)
    {
        Assert.Empty(plan.Questions.Where(question => question.Answer is null).Select(question => question.Id));
        _added.Clear();
        _changed.Clear();
        ChangeRules(new(TypesToAdd: plan.TypesToAdd));

        var saved = plan.Rows.Select(row => row with { CertificateId = Apply(row) }).ToList();
        foreach (var (id, baseline) in plan.Baselines.GetChanges(saved.Where(row => row.BecomesBaseline)))
        {
            _baselines[id] = baseline;
        }
    }

    /// <summary>Undoes what the last import did to tickets, and returns the outcome for each.</summary>
    public List<UndoOutcome> Undo() => [.. _added.Select(UndoAdded), .. _changed.Select(UndoChanged)];

    /// <summary>Erases a ticket on request. As in the store, its baseline keeps only the identity.</summary>
    public void Erase(Guid id)
    {
        Tickets.Erase(id);
        if (_baselines.TryGetValue(id, out var json))
        {
            var kept = ColumnTypes
                .FromJson<Dictionary<string, string>>(json)
                .Where(pair => pair.Key == ImportBaselineStore.IdentityKey);
            _baselines[id] = ColumnTypes.ToJson(kept.ToDictionary(StringComparer.Ordinal));
        }
    }

    /// <summary>Returns the UUID of the row's certificate after the import.</summary>
    private Guid Apply(PlannedRow row)
    {
        var id = row.CertificateId;
        if (row.Action is not ImportAction.Match || row.Result.Outcome is ImportOutcome.Unchanged)
        {
            _changed.Add(row.ToUndoRecord(new(Tickets[id], Baseline: _baselines.GetValueOrDefault(id))));
        }

        switch (row.Result.Outcome)
        {
            case ImportOutcome.New:
                _added.Add(id);
                Tickets.Issue(id, row.ToEdit());
                return id;
            case ImportOutcome.Updated or ImportOutcome.Blocked:
                Tickets.Change(id, row.ToEdit());
                return id;
            case ImportOutcome.Revoked:
                Tickets.Revoke(id);
                return id;
            case ImportOutcome.Transferred:
                return Tickets.Transfer(id, row.ToEdit());
            default:
                return id;
        }
    }

    private UndoOutcome UndoAdded(Guid id)
    {
        var outcome = UndoRules.DecideAdded(new(Tickets[id]));
        if (outcome is UndoOutcome.Removed)
        {
            Delete(id);
        }

        return outcome;
    }

    private UndoOutcome UndoChanged(TicketBeforeImport before)
    {
        var former = before.Usage.Ticket;
        var now = new TicketUsage(Tickets[former.Id], BeforeImport: before);
        var replacement = Tickets.FindReplacement(former.Id) is { } next ? new TicketUsage(next) : null;
        var outcome = UndoRules.DecideChanged(now, replacement, secondReplacement: null);
        if (outcome is UndoOutcome.Restored)
        {
            Tickets.Restore(former);
        }
        else if (outcome is UndoOutcome.Reissued && before.Action is ImportAction.Transfer)
        {
            Tickets.TransferBack(replacement!.Ticket, former);
            Delete(replacement.Ticket.Id);
        }
        else if (outcome is UndoOutcome.Reissued)
        {
            Tickets.Replace(former.Id);
        }

        _baselines.Remove(former.Id);
        if (before.Usage.Baseline is { } baseline)
        {
            _baselines.Add(former.Id, baseline);
        }

        return outcome;
    }

    private void Delete(Guid id)
    {
        Tickets.Delete(id);
        _baselines.Remove(id);
    }
}
