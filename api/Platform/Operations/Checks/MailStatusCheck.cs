using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that queued emails are sent.</summary>
internal sealed class MailStatusCheck(StatusStore store, MailThrottle throttle)
    : QueueStatusCheck("mail", Translatable("Emails"), order: 500)
{
    public override bool IsEmailed => false;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        stored with
        {
            Mail = await store.ReadMailQueueAsync(cancellationToken),
            MailPause = await throttle.FindPauseAsync(cancellationToken),
            MailingsWaitUntil = (await throttle.FindPaceAsync(cancellationToken))?.WaitsUntil,
        };

    public override QueueInfo GetQueue(StoredStatus stored) => stored.Mail;

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored)
    {
        if (stored.Mail.Waiting > 0 && !status.RunningProcesses.Any(process => process.SendsMail))
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Error,
                Translatable("Emails are queued, but no process sends them."),
                GetSetupRemedy(status, stored)
            );
        }
        else if (stored.MailPause is { } pause)
        {
            var paused = Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("Sending emails is paused. {reason}", MailFaultTexts.GetReason(pause.Fault)),
                Translatable(
                    "{remedy} Sending resumes automatically, or from Settings › Email.",
                    MailFaultTexts.GetRemedy(pause.Fault)
                ),
                pause.Reply
            );
            yield return paused with
            {
                Kind = $"{paused.Kind} {pause.Fault}",
            };
        }
        else if (stored is { MailingsWaitUntil: not null, Mail: { Overdue: > 0, Retrying: 0, Failed: not > 0 } })
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("Mailings are waiting, so that urgent emails can use the rest of the daily limit."),
                MailFaultTexts.GetRemedy(MailFault.DailyLimit)
            );
        }
        else if (stored.Mail is { Retrying: > 0 } or { Overdue: > 0 } or { Failed: > 0 })
        {
            yield return Findings.Create(
                StatusSubjects.Queues,
                Warning,
                Translatable("Some emails are late or were rejected."),
                Translatable(
                    "Send a test email from the Settings page. If it arrives, check "
                        + "the server’s log to see why the others failed."
                )
            );
        }
    }

    /// <summary>The console cannot change a mail server that is in an API process's configuration.</summary>
    private static LocalizableText GetSetupRemedy(StatusReport status, StoredStatus stored)
    {
        var silos = status.RunningProcesses.Where(process => process.Role is ProcessRole.Silo).ToList();
        var isConfigured = status.RunningProcesses.Any(process =>
            stored.SharedSettings?.IsConfigured(process, "Mail:Host") is true
        );
        return isConfigured && silos.Count > 0
            ? Translatable(
                "Silos send the emails. Check Mail:Enabled, Mail:Host and the other Mail settings of {silos}, and restart them.",
                string.Join(", ", silos.Select(silo => silo.Name))
            )
            : Translatable("Set up the mail server in Settings › Email.");
    }
}
