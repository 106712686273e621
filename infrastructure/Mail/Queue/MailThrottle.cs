namespace Actors.Mail;

/// <summary>Applies the mail server's pause, back-off and sending rate across all processes.</summary>
/// <remarks>It writes nothing while the server accepts emails and no rate is set.</remarks>
public sealed class MailThrottle(SettingStore settings, MailStore mails, SignalBus signals, TimeProvider time)
{
    private const string SettingName = "mail-server-state";

    /// <summary>How long the other processes wait for the result of an attempt during a pause.</summary>
    private static readonly TimeSpan s_probeDuration = TimeSpan.FromMinutes(1);

    /// <summary>Returns the pause, or null if there is none or no email is waiting.</summary>
    public async Task<MailPause?> FindPauseAsync(CancellationToken cancellationToken) =>
        (await ReadAsync(cancellationToken)).Pause is { } pause
        && await mails.GetNextDueTimeAsync(cancellationToken) is not null
            ? pause
            : null;

    /// <summary>Tries again at once. A pause is reported until the mail server has accepted an email.</summary>
    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        await UpdateAsync(
            state => state with { NextTurnAt = default, Faults = 0, Revision = state.Revision + 1 },
            cancellationToken
        );
        await mails.WakeHeldAsync(time.GetUtcNow(), MailRetry.MaxAttempts, cancellationToken);
        signals.Publish(MailQueue.SignalName);
    }

    internal async Task<MailServerState> ReadAsync(CancellationToken cancellationToken) =>
        Parse(await settings.ReadAsync(SettingName, cancellationToken));

    /// <summary>Takes the turn to send one email. Returns the state, or null if it is too early.</summary>
    internal async Task<MailServerState?> TryTakeTurnAsync(TimeSpan interval, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var before = await UpdateAsync(
            state =>
            {
                var wait = state.Pause is null ? interval : interval + s_probeDuration;
                return state.IsWaitingAt(now, interval) || wait == TimeSpan.Zero
                    ? state
                    : state with
                    {
                        NextTurnAt = now + wait,
                    };
            },
            cancellationToken
        );
        return before.IsWaitingAt(now, interval) ? null : before;
    }

    /// <summary>Gives back a turn in which nothing was sent, so that a recalled email delays no other.</summary>
    /// <param name="turn">The result of <see cref="TryTakeTurnAsync"/>.</param>
    internal Task ReturnTurnAsync(MailServerState turn) =>
        UpdateAsync(
            state => state.Revision == turn.Revision ? state with { NextTurnAt = turn.NextTurnAt } : state,
            CancellationToken.None
        );

    /// <param name="turn">The result of <see cref="TryTakeTurnAsync"/>.</param>
    internal async Task RecordAsync(MailServerState turn, QueuedMail mail, SmtpResult result, TimeSpan interval)
    {
        var now = time.GetUtcNow();
        var isTaken = result.Verdict is SmtpVerdict.Taken;
        var before = await UpdateAsync(
            state => state.Revision == turn.Revision ? state.After(mail, result, now, now + interval) : state,
            CancellationToken.None
        );

        // An email that was refused while sending was being resumed has missed the wake-up.
        var hasMissedResume = result.Fault is not null && before.Revision != turn.Revision && before.Faults == 0;
        if (hasMissedResume || (isTaken && turn.Pause is not null))
        {
            await mails.WakeHeldAsync(now, maxTries: 0, CancellationToken.None);
            signals.Publish(MailQueue.SignalName);
        }
    }

    private static MailServerState Parse(byte[]? json) =>
        json is null ? new() : JsonSerializer.Deserialize<MailServerState>(json)!;

    /// <summary>Changes the state atomically, and returns what it was before.</summary>
    private async Task<MailServerState> UpdateAsync(
        Func<MailServerState, MailServerState> change,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var stored = await settings.GetOrCreateAsync(SettingName, () => [.. "{}"u8], cancellationToken);
            var before = Parse(stored);
            var after = change(before);
            var json = JsonSerializer.SerializeToUtf8Bytes(after);
            if (after == before || await settings.TryReplaceAsync(SettingName, stored, json, cancellationToken))
            {
                return before;
            }
        }
    }
}
