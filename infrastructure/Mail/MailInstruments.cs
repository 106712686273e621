using System.Diagnostics.Metrics;

namespace Actors.Mail;

/// <summary>Mail metrics. An email is counted once per recipient.</summary>
internal static class MailInstruments
{
    private static readonly Meter s_meter = new("Actors.Mail");

    public static readonly Counter<long> Sent = s_meter.CreateCounterAtZero(
        "actors.mail.sent",
        "Emails that the mail server accepted"
    );
    public static readonly Counter<long> Deferred = s_meter.CreateCounterAtZero(
        "actors.mail.deferred",
        "Failed attempts that will be retried"
    );
    public static readonly Counter<long> Failed = s_meter.CreateCounterAtZero(
        "actors.mail.failed",
        "Emails that failed permanently"
    );
}
