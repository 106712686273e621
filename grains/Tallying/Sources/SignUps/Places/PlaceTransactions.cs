using Orleans.Storage;

namespace Actors.Tallying.Sources;

/// <summary>
/// Applies one grain's commands to the stored places in order. Commands that arrive during a write share the next one.
/// </summary>
/// <remarks>Unlike <see cref="Batcher{TItem, TResult}"/>, it stays on the grain's scheduler.</remarks>
/// <param name="beforeWrite">Runs after each batch is decided, and never concurrently.</param>
internal sealed class PlaceTransactions(
    string campaign,
    PlaceStore store,
    EntryRulesCache rules,
    TimeProvider time,
    Func<PlaceLedger, Task> beforeWrite
)
{
    private const int MaxAttempts = 5;
    private static readonly TimeSpan s_maxAge = TimeSpan.FromSeconds(5);

    private List<Action<PlaceLedger>> _pending = [];
    private List<PlaceScope> _scopes = [];
    private Task _lastBatch = Task.CompletedTask;
    private PlaceSnapshot? _known;

    /// <summary>The parties that still wait although their turn came, so that it is likely to come again.</summary>
    private ImmutableHashSet<Guid> _candidates = [];
    private SignUpPlaces? _places;
    private long _countedAt;

    /// <summary>The places after the last batch, or null if that was too long ago.</summary>
    public SignUpPlaces? RecentPlaces => time.GetElapsedTime(_countedAt) < s_maxAge ? _places : null;

    /// <summary>Returns a command's result once its changes are durable. After a conflict, it runs again.</summary>
    public async Task<T> DecideAsync<T>(PlaceScope scope, Func<PlaceLedger, T> command)
    {
        T result = default!;
        await ApplyAsync(scope, ledger => result = command(ledger));
        return result;
    }

    public Task ApplyAsync(PlaceScope scope, Action<PlaceLedger> command)
    {
        _pending.Add(command);
        _scopes.Add(scope);
        if (_scopes.Count == 1)
        {
            _lastBatch = RunNextBatchAsync();
        }

        return _lastBatch.WaitAsync(CancellationToken.None);
    }

    /// <summary>Adds a command to the next batch without starting one. Losing it must do no harm.</summary>
    public void Defer(Action<PlaceLedger> command) => _pending.Add(command);

    /// <summary>Returns the ledger that would result if something else were stored. It stores nothing.</summary>
    public async Task<PlaceLedger> PreviewAsync(PlaceScope scope, Func<PlaceSnapshot, PlaceSnapshot> suppose)
    {
        var (_, ledger) = await ReadAndDecideAsync(scope, known: null, suppose, commands: []);
        return ledger;
    }

    private async Task RunNextBatchAsync()
    {
        // The failure of the previous batch concerns only its own callers.
        await _lastBatch
            .WaitAsync(CancellationToken.None)
            .ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
                    | ConfigureAwaitOptions.ContinueOnCapturedContext
                    | ConfigureAwaitOptions.ForceYielding
            );
        var commands = _pending;
        var scope = PlaceScope.Combine(_scopes);
        _pending = [];
        _scopes = [];
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await TryRunAsync(scope, commands))
            {
                return;
            }
        }

        throw new InconsistentStateException($"Write conflict after {MaxAttempts} attempts.");
    }

    private async Task<bool> TryRunAsync(PlaceScope scope, List<Action<PlaceLedger>> commands)
    {
        // The batch changes the snapshot, so it can be used again only after a success.
        var known = _known;
        _known = null;
        var (stored, ledger) = await ReadAndDecideAsync(scope, known, suppose: null, commands);
        await beforeWrite(ledger);
        var hasChanges = !ledger.Changes.IsEmpty || !ReferenceEquals(ledger.Setup, stored.Setup);
        if (hasChanges && !await store.TryWriteAsync(campaign, stored.Version, ledger, CancellationToken.None))
        {
            return false;
        }

        _known = hasChanges ? stored with { Version = ledger.Changes.Version, Setup = ledger.Setup } : stored;
        _candidates = [.. _candidates.Union(ledger.Candidates).Where(id => IsWaiting(ledger.Book.Find(id)))];
        _places = ledger.GetPlaces();
        _countedAt = time.GetTimestamp();
        return true;
    }

    /// <summary>
    /// Runs commands on a new ledger, and stores nothing. Only the ledger knows whose turn comes, so if it lacked a
    /// candidate's tickets, it runs again with them. This spares a rush the tickets of the whole waiting list.
    /// </summary>
    /// <param name="suppose">Alters what was read, for a preview.</param>
    private async Task<(PlaceSnapshot Stored, PlaceLedger Ledger)> ReadAndDecideAsync(
        PlaceScope scope,
        PlaceSnapshot? known,
        Func<PlaceSnapshot, PlaceSnapshot>? suppose,
        List<Action<PlaceLedger>> commands
    )
    {
        var history = await rules.GetAsync(campaign);
        var candidates = _candidates;
        for (var isRepeat = false; ; isRepeat = true)
        {
            var stored = history.IsClosed
                ? new PlaceSnapshot(Version: null, new(new SignUpSettings()), IsActive: false)
                : await store.ReadAsync(
                    campaign,
                    history.GetCurrent(),
                    scope with
                    {
                        Candidates = candidates,
                    },
                    known,
                    CancellationToken.None
                );
            stored = suppose?.Invoke(stored) ?? stored;
            var ledger = new PlaceLedger(stored, history.GetCurrent(), time.GetUtcNow());
            commands.ForEach(command => command(ledger));
            if (candidates.IsSupersetOf(ledger.Candidates))
            {
                return (stored, ledger);
            }

            // A repeat that fails has passed a party over. Reading all others avoids one more run for each such party.
            var others = isRepeat ? ledger.Claims.Where(IsWaiting).Select(claim => claim.Id) : [];
            candidates = candidates.Union(ledger.Candidates).Union(others);
            known = null;
        }
    }

    private static bool IsWaiting(PlaceClaim? claim) => claim is { State: SignUpState.Waiting };
}
