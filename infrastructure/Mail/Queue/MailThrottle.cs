namespace Actors.Mail;

/// <summary>Applies the mail server's pause, back-off and limits across all processes.</summary>
/// <remarks>While the server accepts emails and has no limits, it writes nothing for a single email.</remarks>
public sealed class MailThrottle(
    SettingStore settings,
    MailStore mails,
    MailServerProvider mailServer,
    SignalBus signals,
    TimeProvider time
)
{
    private const string SettingName = "mail-server-state";

    /// <summary>How long the other processes wait for the result of an attempt during a pause.</summary>
    private static readonly TimeSpan s_probeDuration = TimeSpan.FromMinutes(1);

    /// <summary>The time for each email that an estimate assumes until a mailing has been measured.</summary>
    private static readonly TimeSpan s_assumedEmailDuration = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns the pause, or null if there is none or no email is waiting.</summary>
    public async Task<MailPause?> FindPauseAsync(CancellationToken cancellationToken)
    {
        var state = await ReadAsync(cancellationToken);
        var server = mailServer.Current;
        var now = time.GetUtcNow();
        var usage = MailUsage.Of(state.Usage, server, now);
        var pause =
            usage.CountAt(now) >= server.GetLimits().PerDay
                ? new MailPause(MailFault.DailyLimit, Reply: "", usage.Hours[^1].LastSentAt)
                : state.Pause;
        return pause is not null && await mails.GetNextDueTimeAsync(cancellationToken) is not null ? pause : null;
    }

    /// <summary>
    /// Returns the pace of mailings, or null if sending is switched off or the mail server has a fault.
    /// </summary>
    public async Task<MailingPace?> FindPaceAsync(CancellationToken cancellationToken)
    {
        var server = mailServer.Current;
        if (!server.IsSendingEnabled || await ReadAsync(cancellationToken) is not { Pause: null } state)
        {
            return null;
        }

        var now = time.GetUtcNow();
        var limits = server.GetLimits();
        TimeSpan[] durations =
        [
            limits.GetInterval(),
            state.EmailDuration ?? s_assumedEmailDuration,
            TimeSpan.FromMilliseconds(1),
        ];
        return new(now, durations.Max(), limits.GetMailingsPerDay(), MailUsage.Of(state.Usage, server, now));
    }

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

    /// <summary>Returns when the next email may be attempted, or null if the queue is empty.</summary>
    internal async Task<DateTimeOffset?> FindNextTurnAsync(CancellationToken cancellationToken)
    {
        if (await mails.GetNextDueTimeAsync(cancellationToken) is not { } dueAt)
        {
            return null;
        }

        var state = await ReadAsync(cancellationToken);
        var server = mailServer.Current;
        var limits = server.GetLimits();
        var now = time.GetUtcNow();
        var from = state.IsWaitingAt(now, limits.GetInterval()) ? state.NextTurnAt : now;
        var usage = MailUsage.Of(state.Usage, server, now);
        var anyTurnAt = usage.FindRoom(limits.GetMailingsPerDay(), dueAt > from ? dueAt : from);
        if (
            limits.PerDay is null
            || anyTurnAt <= now
            || await mails.GetNextAwaitedTimeAsync(cancellationToken) is not { } awaitedAt
        )
        {
            return anyTurnAt;
        }

        var awaitedTurnAt = usage.FindRoom(limits.PerDay, awaitedAt > from ? awaitedAt : from);
        return awaitedTurnAt < anyTurnAt ? awaitedTurnAt : anyTurnAt;
    }

    /// <summary>Takes the turn to send one email. Returns null if it is too early.</summary>
    /// <param name="inProgress">The number of emails that are being sent, and so may not have been counted.</param>
    internal async Task<MailTurn?> TryTakeTurnAsync(
        MailOptions server,
        int inProgress,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var limits = server.GetLimits();
        var interval = limits.GetInterval();
        var before = await UpdateAsync(
            state =>
            {
                var wait = state.Pause is null ? interval : interval + s_probeDuration;
                return MustWait(state) || wait == TimeSpan.Zero ? state : state with { NextTurnAt = now + wait };
            },
            cancellationToken
        );
        return MustWait(before) ? null : new(server, before, !HasReached(before, limits.GetMailingsPerDay()));

        bool MustWait(MailServerState state) => state.IsWaitingAt(now, interval) || HasReached(state, limits.PerDay);

        bool HasReached(MailServerState state, int? limit) =>
            limit is not null && MailUsage.Of(state.Usage, server, now).CountAt(now) + inProgress >= limit;
    }

    /// <summary>Gives back a turn in which nothing was sent, so that a recalled email delays no other.</summary>
    internal Task ReturnTurnAsync(MailTurn turn) =>
        UpdateAsync(
            state => state.Revision == turn.State.Revision ? state with { NextTurnAt = turn.State.NextTurnAt } : state,
            CancellationToken.None
        );

    internal async Task RecordAsync(MailTurn turn, QueuedMail mail, SmtpResult result)
    {
        var now = time.GetUtcNow();
        var limits = turn.Server.GetLimits();
        var isTaken = result.Verdict is SmtpVerdict.Taken;
        var revision = turn.State.Revision;
        var before = await UpdateAsync(
            state =>
            {
                var after =
                    state.Revision == revision ? state.After(mail, result, now, now + limits.GetInterval()) : state;
                return isTaken && limits.PerDay is not null
                    ? after with
                    {
                        Usage = MailUsage.Of(state.Usage, turn.Server, now).Add(now),
                    }
                    : after;
            },
            CancellationToken.None
        );

        // An email that was refused while sending was being resumed has missed the wake-up.
        var hasMissedResume = result.Fault is not null && before.Revision != revision && before.Faults == 0;
        if (hasMissedResume || (isTaken && turn.State.Pause is not null))
        {
            await mails.WakeHeldAsync(now, maxTries: 0, CancellationToken.None);
            signals.Publish(MailQueue.SignalName);
        }
    }

    /// <summary>Stores the time that each of many consecutive emails has taken, for estimates.</summary>
    internal Task RecordSpeedAsync(TimeSpan emailDuration) =>
        UpdateAsync(state => state with { EmailDuration = emailDuration }, CancellationToken.None);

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
