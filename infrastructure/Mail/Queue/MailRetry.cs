namespace Actors.Mail;

/// <summary>The retry schedule for outgoing mail.</summary>
internal static class MailRetry
{
    /// <summary>The maximum number of attempts to send an email. They span about three days.</summary>
    public const int MaxAttempts = 77;

    /// <summary>Longer than any delay. A later time was set while the clock was ahead.</summary>
    public static readonly TimeSpan Horizon = TimeSpan.FromHours(2);

    private static readonly TimeSpan s_initialDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromHours(1);

    /// <summary>Returns the time of the next retry, or null after the last attempt.</summary>
    public static DateTimeOffset? GetNextAttemptTime(int tries, DateTimeOffset now) =>
        tries >= MaxAttempts ? null : now + GetDelay(tries);

    /// <summary>Uses exponential backoff, capped at one hour, with 20 % jitter.</summary>
    public static TimeSpan GetDelay(int tries)
    {
        var exponent = Math.Clamp(tries - 1, 0, 16);
        var delaySeconds = Math.Min(s_initialDelay.TotalSeconds * Math.Pow(2, exponent), s_maxDelay.TotalSeconds);
        var jitter = 0.8 + (0.4 * Random.Shared.NextDouble());
        return TimeSpan.FromSeconds(delaySeconds * jitter);
    }
}
