namespace Actors.Mail;

/// <summary>How many emails a mail account may send.</summary>
/// <param name="PerHour">The most emails per hour, evenly spaced, or null for no limit.</param>
/// <param name="PerDay">The most emails in any 24 hours, or null for no limit.</param>
public sealed record MailLimits(int? PerHour, int? PerDay)
{
    /// <summary>Mailings leave one in this many of the daily emails to those that a person is waiting for.</summary>
    private const int ReserveDivisor = 5;

    /// <summary>Returns the limits that a provider documents for its host, or none for any other host.</summary>
    /// <remarks>
    /// See https://learn.microsoft.com/exchange/troubleshoot/send-emails/smtp-submission-improvements and
    /// https://support.google.com/a/answer/166852.
    /// </remarks>
    public static MailLimits OfProvider(string? host, string? user) =>
        host?.Trim().TrimEnd('.').ToLowerInvariant() switch
        {
            "smtp.office365.com" or "smtp-legacy.office365.com" or "outlook.office365.com" or "smtp.office365.us" =>
                new(PerHour: 30 * 60, PerDay: 10_000),
            "smtp.gmail.com" or "smtp.googlemail.com" => new(PerHour: null, IsPersonalGmail(user) ? 500 : 2_000),
            "smtp-relay.gmail.com" => new(PerHour: null, PerDay: 10_000),
            _ => new(PerHour: null, PerDay: null),
        };

    /// <summary>Returns the shortest time between two emails.</summary>
    public TimeSpan GetInterval() => PerHour is { } rate ? TimeSpan.FromHours(1) / rate : TimeSpan.Zero;

    /// <summary>Returns the number of emails in 24 hours at which mailings wait, or null for no limit.</summary>
    public int? GetMailingsPerDay() => PerDay - (PerDay / ReserveDivisor);

    private static bool IsPersonalGmail(string? user) =>
        user?.Trim().ToLowerInvariant().Split('@') is [_, "gmail.com" or "googlemail.com"];
}
