using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

/// <summary>A member of staff who does each of her tasks once a round, in random order, to random records.</summary>
/// <remarks>
/// She changes a record at most once in a round. Otherwise, the event of one change would hide that another has none.
/// </remarks>
internal abstract class Clerk(JsonClient staff, int seed)
{
    private readonly HashSet<string> _doneTasks = [];
    private readonly Dictionary<string, string> _refusals = [];
    private List<PortalRecord> _untouched = [];

    /// <summary>The number of tasks that she has begun.</summary>
    public int BegunCount { get; private set; }

    /// <summary>The tasks that have never succeeded, each with its last refusal.</summary>
    public IEnumerable<string> NeverDone =>
        ListTasks()
            .Where(task => !_doneTasks.Contains(task.Name))
            .Select(task => $"{task.Name}: {_refusals.GetValueOrDefault(task.Name, "No record was suitable.")}");

    protected JsonClient Staff => staff;

    protected Random Random { get; } = new(seed);

    /// <summary>Creates what her tasks need, and the first records.</summary>
    public abstract Task SetUpAsync();

    /// <param name="records">All records, as they are at the start of the round.</param>
    public async Task WorkAsync(IEnumerable<PortalRecord> records)
    {
        _untouched = [.. records.Where(IsHers)];
        var tasks = ListTasks();
        Random.Shuffle(tasks);
        foreach (var task in tasks)
        {
            BegunCount++;
            try
            {
                if (await task.TryRunAsync())
                {
                    _doneTasks.Add(task.Name);
                }
            }
            catch (HttpRequestException refusal) when (IsExpected(refusal.StatusCode))
            {
                _refusals[task.Name] = refusal.Message;
            }
        }
    }

    protected static ClerkTask Do(string name, Func<Task> run) => new(name, async () =>
        {
            await run();
            return true;
        });

    protected static StringContent CreateFile(string header, IEnumerable<string> rows) =>
        new(string.Join('\n', rows.Prepend(header)), Encoding.UTF8, "text/csv");

    protected abstract bool IsHers(PortalRecord record);

    protected abstract ClerkTask[] ListTasks();

    protected ClerkTask Change(string name, Func<PortalRecord, bool> isSuitable, Func<PortalRecord, Task> change) =>
        ChangeMany(name, count: 1, isSuitable, records => change(records[0]));

    protected ClerkTask ChangeMany(
        string name,
        int count,
        Func<PortalRecord, bool> isSuitable,
        Func<PortalRecord[], Task> change
    ) => new(name, async () =>
        {
            if (Take(count, isSuitable) is not [_, ..] records)
            {
                return false;
            }

            await change(records);
            return true;
        });

    /// <summary>Chooses up to a number of records that she has not changed in this round.</summary>
    protected PortalRecord[] Take(int count, Func<PortalRecord, bool> isSuitable)
    {
        var suitable = _untouched.Where(isSuitable).ToArray();
        Random.Shuffle(suitable);
        var taken = suitable.Take(count).ToArray();
        _untouched = [.. _untouched.Except(taken)];
        return taken;
    }

    /// <summary>Returns a word so unlike the others that no import or search takes two for one person.</summary>
    protected string InventName() => "N" + Random.GetString("abcdefghijklmnopqrstuvwxyz", 9);

    /// <summary>Answers a person's request for the erasure of one kind of record.</summary>
    protected async Task EraseAsync(string? name, string kind)
    {
        var found = await staff.PostAsync("/api/privacy/search", new { term = name });
        var group = Assert.Single(found["groups"]!.AsArray(), candidate => (string?)candidate!["kind"] == kind);
        var records = group!["records"]!.AsArray().Select(record => new { kind, id = (string?)record!["id"] });
        await staff.PostAsync("/api/privacy/erasures", new { records });
    }

    /// <summary>An undo or work that resumes after a crash can have changed or removed the record meanwhile.</summary>
    private static bool IsExpected(HttpStatusCode? status) =>
        status is HttpStatusCode.Conflict or HttpStatusCode.NotFound or HttpStatusCode.Gone;
}

/// <param name="TryRunAsync">Returns false if no record is suitable.</param>
internal sealed record ClerkTask(string Name, Func<Task<bool>> TryRunAsync);
