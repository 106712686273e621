namespace Actors.Printing;

/// <summary>
/// Reserves, rotates and frees the QR tokens that a terminal displays, and exchanges them for claims.
/// </summary>
internal sealed class QrTokenRotator(
    SavedTerminal saved,
    TerminalLease lease,
    IGrainFactory grains,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    private const int MaxQrTokenGenerationAttempts = 16;

    /// <summary>
    /// Expired QR tokens are normally freed by a timer. Once the terminal holds this many QR tokens, the expired ones
    /// are freed immediately.
    /// </summary>
    private const int QrTokenCleanupThreshold = 50;

    /// <summary>
    /// The maximum number of unused claims per terminal. At this limit, a new claim invalidates the oldest.
    /// </summary>
    private const int MaxClaims = 30;

    /// <summary>
    /// How long to wait before freeing expired QR tokens. When many terminals connect at once, the delay lets all of
    /// them get a QR token before any cleanup starts.
    /// </summary>
    private static readonly TimeSpan s_cleanupDelay = TimeSpan.FromSeconds(1);

    private IGrainTimer? _rotationTimer;
    private IGrainTimer? _cleanupTimer;

    private TimeSpan QrTokenDisplayDuration => TimeSpan.FromSeconds(options.Value.QrTokenTtl);

    private TimeSpan QrTokenGracePeriod => TimeSpan.FromSeconds(options.Value.QrTokenDelay);

    public QrToken? GetDisplayed() =>
        saved.State.Tokens is [.., var last] ? new QrToken(last.Text, last.ShownUntil) : null;

    public void StartTimers()
    {
        StopTimers();

        // After a reactivation, the QR token on the screen has only the rest of its time.
        var rest = GetDisplayed()?.ShownUntil - time.GetUtcNow();
        var dueTime = rest > TimeSpan.Zero ? rest.Value : QrTokenDisplayDuration;
        _rotationTimer = saved.Grain.RegisterGrainTimer(RotateAsync, dueTime, QrTokenDisplayDuration);
        ScheduleQrTokenCleanup();
    }

    public void StopTimers()
    {
        _rotationTimer?.Dispose();
        _cleanupTimer?.Dispose();
        _rotationTimer = null;
        _cleanupTimer = null;
    }

    public async Task RotateAsync()
    {
        if (lease.IsConnected)
        {
            await saved.SaveAndPropagateAsync(
                await WithNextQrTokenAsync(saved.State with { SeenAt = lease.Connection!.RenewedAt })
            );
            await PushQrTokenAsync();
        }
        else
        {
            StopTimers();
        }
    }

    /// <summary>
    /// Returns the state with a new QR token to display. The previous QR token stays valid for another
    /// <c>Print:QR_TOKEN_DELAY</c> seconds.
    /// </summary>
    public async Task<TerminalState> WithNextQrTokenAsync(TerminalState before)
    {
        if (before.Tokens.Length >= QrTokenCleanupThreshold)
        {
            before = await ReleaseExpiredQrTokensAsync(before);
        }

        var now = time.GetUtcNow();
        var shownUntil = now + QrTokenDisplayDuration;
        var validUntil = shownUntil + QrTokenGracePeriod;
        var spare = before.Spare;
        if (spare is null || spare.GoodUntil < validUntil)
        {
            spare = new StoredQrToken(await ReserveQrTokenAsync(validUntil), shownUntil, validUntil);
        }

        var graceEnd = now + QrTokenGracePeriod;
        var kept = before.Tokens.Select(token =>
            !token.IsClaim && token.GoodUntil > graceEnd ? token with { ShownUntil = now, GoodUntil = graceEnd } : token
        );
        if (before.Spare is { } old && old != spare)
        {
            kept = kept.Prepend(old.Invalidate());
        }

        if (_rotationTimer is not null)
        {
            _rotationTimer.Change(QrTokenDisplayDuration, QrTokenDisplayDuration);
            ScheduleQrTokenCleanup();
        }

        return before with
        {
            Tokens = [.. kept, new StoredQrToken(spare.Text, shownUntil, validUntil)],
            Spare = null,
        };
    }

    public async Task<bool> ExchangeForClaimAsync(string token, string claim, TimeSpan lifetime)
    {
        var now = time.GetUtcNow();
        var valid = saved.State.Tokens.RemoveAll(known => known.GoodUntil <= now);
        if (!valid.Any(known => known.Text == token && !known.IsClaim))
        {
            // If this call is a retry, the first attempt has already consumed the QR token and stored the claim.
            return valid.Any(known => known.Text == claim);
        }

        await grains.GetQrTokenGrain(claim).ReserveAsync(saved.Id, now + lifetime);
        var oldest = valid.Where(known => known.IsClaim).ElementAtOrDefault(MaxClaims - 1);
        var others = saved.State.Tokens.Select(known =>
            known.Text == token || known == oldest ? known.Invalidate() : known
        );
        var next = saved.State with
        {
            Tokens = [new StoredQrToken(claim, now, now + lifetime, IsClaim: true), .. others],
        };
        if (lease.IsConnected)
        {
            next = await WithNextQrTokenAsync(next);
        }

        await saved.SaveAndPropagateAsync(next);
        await PushQrTokenAsync();
        return true;
    }

    /// <summary>Frees the spare and the expired QR tokens of a terminal that is not connected.</summary>
    public async Task ReleaseUnusedAsync()
    {
        var withoutSpare = saved.State.Spare is { } spare
            ? saved.State with
            {
                Tokens = [spare.Invalidate(), .. saved.State.Tokens],
                Spare = null,
            }
            : saved.State;
        var next = await ReleaseExpiredQrTokensAsync(withoutSpare);
        if (next.Tokens.Length < withoutSpare.Tokens.Length)
        {
            await saved.SaveAndPropagateAsync(next);
        }
    }

    /// <summary>
    /// Starts the cleanup timer unless it is already running. Restarting it each time could postpone the cleanup
    /// forever on a busy terminal.
    /// </summary>
    private void ScheduleQrTokenCleanup() =>
        _cleanupTimer ??= saved.Grain.RegisterGrainTimer(
            CleanUpQrTokensAsync,
            s_cleanupDelay,
            Timeout.InfiniteTimeSpan
        );

    /// <summary>
    /// Frees used and expired QR tokens, and reserves the next QR token to display. Runs on a timer, so that no request
    /// waits for this work.
    /// </summary>
    private async Task CleanUpQrTokensAsync()
    {
        _cleanupTimer?.Dispose();
        _cleanupTimer = null;

        // Update only the in-memory state. After a crash, an expired QR token is freed again, or the spare QR token
        // expires unused. Both are harmless.
        saved.State = await ReleaseExpiredQrTokensAsync(saved.State);
        if (saved.State.Spare is null && lease.IsConnected)
        {
            // The reservation must cover three periods: the wait while the current QR token is displayed, the new
            // token's own time on the screen, and its grace period.
            var until = time.GetUtcNow() + QrTokenDisplayDuration + QrTokenDisplayDuration + QrTokenGracePeriod;
            saved.State = saved.State with
            {
                Spare = new StoredQrToken(await ReserveQrTokenAsync(until), until, until),
            };
        }
    }

    /// <summary>Frees the expired QR tokens for reuse, and returns the state without them.</summary>
    private async Task<TerminalState> ReleaseExpiredQrTokensAsync(TerminalState before)
    {
        var now = time.GetUtcNow();
        var expired = before.Tokens.RemoveAll(token => token.GoodUntil > now);
        await Task.WhenAll(expired.Select(token => grains.GetQrTokenGrain(token.Text).ReleaseAsync(saved.Id)));
        return before with { Tokens = before.Tokens.RemoveAll(expired.Contains) };
    }

    /// <summary>Generates a random QR token and reserves it for this terminal, retrying on a collision.</summary>
    private async Task<string> ReserveQrTokenAsync(DateTimeOffset until)
    {
        for (var attempt = 0; attempt < MaxQrTokenGenerationAttempts; attempt++)
        {
            var text = RandomNumberGenerator.GetString(options.Value.QrTokenSymbols, options.Value.QrTokenLength);
            if (
                saved.State.Spare?.Text != text
                && saved.State.Tokens.All(token => token.Text != text)
                && await grains.GetQrTokenGrain(text).ReserveAsync(saved.Id, until)
            )
            {
                return text;
            }
        }

        throw new InvalidOperationException(
            $"No free QR token was found in {MaxQrTokenGenerationAttempts} attempts. Increase Print:QR_TOKEN_LENGTH."
        );
    }

    private async Task PushQrTokenAsync()
    {
        if (lease.IsConnected && GetDisplayed() is { } token)
        {
            await lease.Connection!.Observer.OnPushAsync(new QrTokenPush(token));
        }
    }
}
