namespace Actors.ApiKit.Simulation;

/// <summary>One stored value of a person or record. Time alone must not change it.</summary>
internal readonly record struct ValueKey(string Subject, string Field)
{
    public override string ToString() => $"{Subject}: {Field}";
}

/// <summary>
/// Remembers which step changed which stored value, and checks the invariants about bystanders and undo. A step says
/// what it is about, and the world then calls <see cref="Check"/> with the values that it reads.
/// </summary>
internal sealed class Decisions
{
    private readonly List<Decision> _log = [];
    private readonly HashSet<string> _subjects = [];
    private readonly List<ValueKey> _decided = [];
    private Dictionary<ValueKey, string>? _values;
    private string? _undoId;
    private Decision? _undone;
    private bool _concernsEveryone;

    /// <summary>The IDs with which actions can be undone, oldest first.</summary>
    public List<string> UndoIds => [.. _log.Select(decision => decision.UndoId).OfType<string>()];

    /// <summary>Allows the current step to change the values of these subjects.</summary>
    public void About(params IEnumerable<object> subjects) =>
        _subjects.UnionWith(subjects.Select(subject => $"{subject}"));

    /// <summary>Says that the current step has decided values, even if they are the same as before.</summary>
    /// <param name="fields">Those that no undo may change. An undo may keep the subject's other values too.</param>
    public void Decide(object subject, params string[] fields) =>
        _decided.AddRange(fields.DefaultIfEmpty("").Select(field => new ValueKey($"{subject}", field)));

    public void AboutEveryone() => _concernsEveryone = true;

    /// <summary>Notes the ID with which the current step can be undone, if it has one.</summary>
    public void CanBeUndoneWith(string? id) => _undoId = id;

    /// <summary>Says that the current step has undone an earlier one.</summary>
    public void Undo(string id) => _undone = _log.Single(decision => decision.UndoId == id);

    /// <summary>Returns whether a value of a subject was decided after an action that can be undone.</summary>
    public bool WasDecidedSince(string undoId, string subject) =>
        _log.SkipWhile(decision => decision.UndoId != undoId)
            .Skip(1)
            .Any(decision => decision.Keys.Any(key => key.Subject == subject));

    /// <summary>Forgets everything, as after a restore.</summary>
    public void Clear()
    {
        _log.Clear();
        _values = null;
    }

    /// <param name="mayBeKept">Whether the product has a reason to leave a subject out of an undo.</param>
    public void Check(Dictionary<ValueKey, string> values, Func<string, bool>? mayBeKept = null)
    {
        var before = _values ?? values;
        var changes = before
            .Keys.Union(values.Keys)
            .Select(key => new Change(key, before.GetValueOrDefault(key), values.GetValueOrDefault(key)))
            .Where(change => change.Before != change.After)
            .ToList();
        if (_undone is not null)
        {
            CheckUndo(_undone, changes, values, mayBeKept ?? (_ => false));
        }
        else
        {
            var others = changes.FindAll(change => !_concernsEveryone && !_subjects.Contains(change.Key.Subject));
            Invariant.Holds(
                "bystanders: a step changes only what it is about",
                others.Count == 0,
                string.Join('\n', others)
            );
            _log.Add(new(_undoId, changes, [.. _decided]));
        }

        _values = values;
        _subjects.Clear();
        _decided.Clear();
        _undoId = null;
        _undone = null;
        _concernsEveryone = false;
    }

    private void CheckUndo(
        Decision action,
        List<Change> changes,
        Dictionary<ValueKey, string> values,
        Func<string, bool> mayBeKept
    )
    {
        var later = _log.Skip(_log.IndexOf(action) + 1).SelectMany(decision => decision.Keys).ToList();
        foreach (var change in changes)
        {
            Invariant.Holds("undo: keeps every later decision", !later.Contains(change.Key), $"{change}");
            Invariant.Holds(
                "undo: changes only what its action changed",
                action.Changes.Exists(own => own.Key.Subject == change.Key.Subject),
                $"{change}"
            );
        }

        // The product may keep all values of a subject if one of them has been decided since.
        action.Changes.RemoveAll(own => values.GetValueOrDefault(own.Key) == own.Before && !later.Contains(own.Key));
        var missed = action.Changes.FindAll(own =>
            !later.Exists(key => key.Subject == own.Key.Subject) && !mayBeKept(own.Key.Subject)
        );
        Invariant.Holds(
            "undo: restores what its action changed",
            missed.Count == 0,
            $"Still in effect: {string.Join('\n', missed)}"
        );
        if (action.Changes.Count == 0)
        {
            _log.Remove(action);
        }
    }

    private sealed record Decision(string? UndoId, List<Change> Changes, List<ValueKey> Decided)
    {
        public IEnumerable<ValueKey> Keys => Changes.Select(change => change.Key).Concat(Decided);
    }

    private sealed record Change(ValueKey Key, string? Before, string? After)
    {
        public override string ToString() => $"{Key}: {Before ?? "none"} became {After ?? "none"}";
    }
}
