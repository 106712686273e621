namespace Actors.Mail;

/// <summary>What all processes know about the mail server, and the rules by which that changes.</summary>
/// <remarks>
/// An unclear refusal pauses the queue, because a mistaken pause costs seconds, whereas failing each email by mistake
/// loses a whole mailing.
/// </remarks>
internal sealed record MailServerState
{
    private static readonly TimeSpan s_firstDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromMinutes(5);

    /// <summary>No email is tried before this time, because of a pause or of the sending rate.</summary>
    public DateTimeOffset NextTurnAt { get; init; }

    public MailPause? Pause { get; init; }

    /// <summary>The number of consecutive faults, which sets the back-off.</summary>
    public int Faults { get; init; }

    /// <summary>A short hash of the email that was refused last, or null if one has been accepted since.</summary>
    public int? Suspect { get; init; }

    /// <summary>Rises when sending pauses or resumes, so that an attempt that began earlier cannot undo that.</summary>
    public long Revision { get; init; }

    /// <summary>The emails that count towards the daily limit. They are counted only while there is one.</summary>
    public MailUsage? Usage { get; init; }

    /// <summary>The average time between two emails of the last long mailing, or null if there was none.</summary>
    public TimeSpan? EmailDuration { get; init; }

    /// <summary>
    /// Returns whether a fault follows one email: it was refused before, the server has accepted another since, and
    /// no other is being refused.
    /// </summary>
    public bool Blames(QueuedMail mail, SmtpResult result) =>
        result.MayConcernMail && mail.Faults > 0 && Pause is null && (Suspect is null || Suspect == Hash(mail));

    /// <param name="nextTurnAt">When the sending rate allows the next email.</param>
    public MailServerState After(QueuedMail mail, SmtpResult result, DateTimeOffset now, DateTimeOffset nextTurnAt)
    {
        if (result.Fault is not { } fault)
        {
            var open = Pause is null ? this : this with { NextTurnAt = nextTurnAt };
            return result.Verdict is SmtpVerdict.Taken ? open with { Pause = null, Faults = 0, Suspect = null } : open;
        }

        if (Blames(mail, result))
        {
            return this with { Suspect = Hash(mail) };
        }

        // Refusing the same email again says nothing new about the server.
        var isRepeated = Suspect == Hash(mail) || (result.MayBeProvoked && mail.Faults > 0);
        var faults = result.MayConcernMail && isRepeated ? Math.Max(1, Faults) : Faults + 1;
        var seconds = Math.Min(s_firstDelay.TotalSeconds * Math.Pow(2, faults - 1), s_maxDelay.TotalSeconds);

        // Each early attempt would be one more sign-in, and prolong the lockout.
        var retryAt = fault is MailFault.SignInLimit ? now + s_maxDelay : now.AddSeconds(seconds);
        return this with
        {
            NextTurnAt = retryAt > nextTurnAt ? retryAt : nextTurnAt,
            Pause = new(fault, SmtpReplies.RemoveAddresses(result.Reason ?? ""), Pause?.Since ?? now),
            Faults = faults,
            Suspect = Hash(mail),
            Revision = Revision + 1,
        };
    }

    /// <summary>The ID contains an address, which two bytes are too few to confirm.</summary>
    private static int Hash(QueuedMail mail) => BitConverter.ToUInt16(SHA256.HashData(Encoding.UTF8.GetBytes(mail.Id)));

    /// <summary>
    /// Returns whether it is too early to send. A turn that a clock has put too far ahead does not count.
    /// </summary>
    public bool IsWaitingAt(DateTimeOffset now, TimeSpan interval)
    {
        var longestWait = interval + (Pause is null && Faults == 0 ? TimeSpan.Zero : 2 * s_maxDelay);
        return NextTurnAt > now && !NextTurnAt.IsMisdated(now + longestWait);
    }
}
