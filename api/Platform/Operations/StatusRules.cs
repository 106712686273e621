using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Detects problems in a status report and suggests remedies.</summary>
internal static class StatusRules
{
    /// <summary>The subject of findings about processes. The following constants are the other subjects.</summary>
    public const string Processes = "processes";
    public const string Storage = "storage";
    public const string Queues = "queues";
    public const string Backup = "backup";
    public const string Readers = "readers";
    public const string Campaigns = "campaigns";
    public const string PersonalData = "privacy";
    public const string Converter = "converter";
    public const string Terminals = "terminals";

    private const int MaxClockSkewSeconds = 5;
    private const int MaxNamedReaders = 10;
    private const long MinFreeBytes = 1_000_000_000;
    private static readonly TimeSpan s_maxBackupAge = TimeSpan.FromDays(2);
    private static readonly TimeSpan s_redisLossReportPeriod = TimeSpan.FromDays(1);

    public static IEnumerable<Finding> Evaluate(StatusReport status) =>
        [
            .. CheckStorage(status),
            .. CheckEpoch(status),
            .. CheckRedis(status),
            .. CheckProcesses(status),
            .. status.Stored is { } stored ? CheckQueues(status, stored).Concat(CheckBackup(status, stored)) : [],
            .. GetRunningProcesses(status).SelectMany(process => process.JobProblems ?? [], DescribeJobProblem),
            .. CheckCampaigns(status),
            .. CheckPersonalData(status),
            .. CheckConverter(status),
            .. CheckPrinters(status),
            .. CheckProxy(status),
            .. status.Shows(ProductModule.Events) ? CheckWalletCertificate(status) : [],
        ];

    /// <summary>Returns the path of the console page that deals with a finding about an event, or null.</summary>
    public static string? FindEventPage(Finding finding) =>
        finding is { Subject: Campaigns or Readers, Detail: ['/', ..] } ? finding.Detail : null;

    private static IEnumerable<Finding> CheckCampaigns(StatusReport status) =>
        status.Stored is { } stored && status.Shows(ProductModule.Events)
            ? stored
                .Anonymisations.Select(DescribeAnonymisation)
                .Concat(stored.SpeedWarnings.Select(DescribeSpeedWarning))
            : [];

    private static IEnumerable<Finding> CheckEpoch(StatusReport status)
    {
        if (status.Stored?.Epoch is not { Recovery: { } recovery } epoch)
        {
            yield break;
        }

        if (!status.Shows(ProductModule.Events))
        {
            yield return Findings.Create(
                Storage,
                Warning,
                DescribeEpoch(epoch),
                Translatable("Repeat the changes that were lost, especially erasures and revocations.")
            );
            yield break;
        }

        yield return Findings.Create(
            Storage,
            Warning,
            DescribeEpoch(epoch),
            Translatable(
                "Lost scans that scanners have brought back: {count}. Check the events’ conflicts for double entries. "
                    + "Repeat the other changes that were lost, especially erasures and revocations.",
                recovery.RecoveredScans
            )
        );
        foreach (var campaign in recovery.AwaitedReaders.GroupBy(reader => reader.Campaign))
        {
            yield return DescribeAwaitedReaders(campaign.Key, [.. campaign.Select(reader => reader.Name)]);
        }
    }

    private static LocalizableText DescribeEpoch(EpochStatus epoch)
    {
        var time = FormatUtc(epoch.StartedAt);
        return epoch.Reason switch
        {
            EpochReason.Failover => Translatable(
                "A database failover or recovery was detected at {time}. The last changes before it may be lost.",
                time
            ),
            EpochReason.Restore => Translatable(
                "The database was restored at {time}. Changes made after the backup are lost.",
                time
            ),
            _ => Translatable(
                "At {time}, a scanner showed that the database has lost scans. "
                    + "It was probably replaced by an older copy.",
                time
            ),
        };
    }

    private static Finding DescribeAwaitedReaders(string campaign, string[] names)
    {
        var listed = string.Join(", ", names.Length > MaxNamedReaders ? [.. names[..MaxNamedReaders], "…"] : names);
        return Findings.Create(
            Readers,
            Warning,
            Translatable(
                "These scanners of the event {slug} have not sent their scans again "
                    + "since the failover or restore: {names}.",
                campaign,
                listed
            ),
            Translatable("Open the scanner page on each phone while it is online. Do not clear its browser data."),
            $"/console/campaigns/{campaign}/readers"
        );
    }

    private static IEnumerable<Finding> CheckPrinters(StatusReport status) =>
        status.Stored is { } stored && status.Shows(ProductModule.Printing)
            ? stored.PrinterFaults.Select(DescribePrinterFault)
            : [];

    private static Finding DescribePrinterFault(Printing.PrinterFault fault)
    {
        var problem = (object?)Printing.PrinterFaultTexts.Find(fault.Problem) ?? fault.Problem;
        return Findings.Create(
            Terminals,
            Warning,
            Translatable("The print terminal “{name}” reports a fault: {problem}.", fault.Name, problem),
            Translatable("Check its printer. This warning disappears when the printer works again.")
        );
    }

    private static IEnumerable<Finding> CheckProxy(StatusReport status) =>
        (status.Stored?.ProxyChecks ?? [])
            .Append(status.RequestProxyCheck)
            .SelectMany(ProxyFindings.Describe)
            .DistinctBy(finding => finding.Message.En);

    private static IEnumerable<Finding> CheckConverter(StatusReport status) =>
        status
            .ConverterGaps.Where(gap => gap.IsFault)
            .Select(gap => Findings.Create(Converter, Warning, gap.Effect, gap.Remedy));

    private static bool IsStandalone(StatusReport status) => status.Processes[0].Role is ProcessRole.Standalone;

    private static IEnumerable<ProcessInfo> GetRunningProcesses(StatusReport status) =>
        status.Processes.Where(process => !process.HasMissedHeartbeatsAt(status.At));

    private static IEnumerable<Finding> CheckRedis(StatusReport status)
    {
        if (status.Redis is { Responds: false })
        {
            yield return Findings.Create(
                Processes,
                Error,
                Translatable("Redis is not responding, so no silo can join and a failed silo cannot be replaced."),
                Translatable("Start Redis and check ConnectionStrings:Redis. Do not stop any silo until it is back.")
            );
        }

        if (status.Redis?.RestoredAt is { } restoredAt && status.At - restoredAt < s_redisLossReportPeriod)
        {
            yield return Findings.Create(
                Processes,
                Warning,
                Translatable(
                    "Redis had lost the list of silos. It was restored from the database at {time}.",
                    FormatUtc(restoredAt)
                ),
                Translatable(
                    "No data was lost. If you did not restart Redis, check its log, and that all processes use the "
                        + "same Redis server."
                )
            );
        }
    }

    private static string FormatUtc(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);

    private static IEnumerable<Finding> CheckProcesses(StatusReport status)
    {
        if (!status.GrainsAnswer)
        {
            yield return Findings.Create(
                Processes,
                Error,
                Translatable("The silo is not responding. Scans, print jobs and messages are on hold."),
                IsStandalone(status)
                    ? Translatable("If this lasts more than a minute, check the server’s log and restart it.")
                    : Translatable(
                        "Start the silos, and check that this API process can reach their Cluster:Gateway port."
                    )
            );
        }

        // Check even the processes that seem to have stopped. A running process whose clock is behind also looks
        // stopped, because its heartbeats have old timestamps.
        var skewed = status.Processes.Where(process => Math.Abs(process.ClockAheadSeconds) > MaxClockSkewSeconds);
        foreach (var process in skewed)
        {
            var seconds = $"{Math.Abs(process.ClockAheadSeconds):0}";
            yield return Findings.Create(
                Processes,
                Warning,
                process.ClockAheadSeconds > 0
                    ? Translatable(
                        "The clock of {process} is {seconds} s ahead of the database’s.",
                        process.Name,
                        seconds
                    )
                    : Translatable(
                        "The clock of {process} is {seconds} s behind the database’s.",
                        process.Name,
                        seconds
                    ),
                Translatable("Synchronise both clocks with NTP.")
            );
        }

        foreach (var process in status.Processes.Except(GetRunningProcesses(status)))
        {
            yield return Findings.Create(
                Processes,
                Warning,
                Translatable("The process {process} has stopped responding.", process.Name),
                Translatable("Check its log and restart it. If it is no longer needed, remove it from the list.")
            );
        }

        if (GetRunningProcesses(status).DistinctBy(process => process.Version).Skip(1).Any())
        {
            yield return Findings.Create(
                Processes,
                Warning,
                Translatable("The processes run different versions."),
                Translatable("Finish the upgrade.")
            );
        }
    }

    private static IEnumerable<Finding> CheckStorage(StatusReport status)
    {
        if (status.Stored is null || status.WriteProblem is not null)
        {
            yield return Findings.Create(
                Storage,
                Error,
                status.Stored is null
                    ? Translatable("The database is not responding.")
                    : Translatable("The database is rejecting writes."),
                IsStandalone(status)
                    ? Translatable(
                        "Check the disk and free up space. The server recovers "
                            + "automatically. If a file is damaged, restore a backup."
                    )
                    : Translatable(
                        "Check that PostgreSQL is running, is reachable and has free "
                            + "disk space. Actors does not need a restart."
                    ),
                status.WriteProblem
            );
        }

        var requiredBytes = Math.Max(MinFreeBytes, IsStandalone(status) ? 2 * (status.Stored?.DatabaseBytes ?? 0) : 0);
        foreach (var process in GetRunningProcesses(status).Where(process => process.FreeBytes < requiredBytes))
        {
            var gigabytes = Math.Ceiling(requiredBytes / 1e9);
            yield return Findings.Create(
                Storage,
                Warning,
                Translatable("The disk of {process} is nearly full.", process.Name),
                Translatable("Free up space or enlarge the disk to keep {size} GB free.", gigabytes),
                process.DataPath
            );
        }
    }

    private static IEnumerable<Finding> CheckQueues(StatusReport status, StoredStatus stored)
    {
        if (stored.Mail.Waiting > 0 && !GetRunningProcesses(status).Any(process => process.SendsMail))
        {
            yield return Findings.Create(
                Queues,
                Error,
                Translatable("Emails are queued, but no process sends them."),
                Translatable("Set up the mail server in Settings › Email.")
            );
        }
        else if (stored.Mail is { Retrying: > 0 } or { Overdue: > 0 } or { Failed: > 0 })
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("Some emails are late or were rejected."),
                Translatable(
                    "Send a test email from the Settings page. If it arrives, check "
                        + "the server’s log to see why the others failed."
                )
            );
        }

        if (status.Shows(ProductModule.Events) && stored.TicketMails.Overdue > 0)
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("Ticket emails have made no progress for 15 minutes."),
                Translatable("Check the mail server in Settings › Email, then read the server’s log.")
            );
        }

        if (status.Shows(ProductModule.Notifications) && stored.Push is { Retrying: > 0 } or { Overdue: > 0 })
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("Some notifications are late."),
                Translatable(
                    "They will be retried. If the problem persists, send a "
                        + "test notification from the Settings page."
                )
            );
        }

        if (stored.Webhooks.Retrying > 0)
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("A webhook cannot deliver its events."),
                Translatable("See the Webhooks page for the cause.")
            );
        }
        else if (stored.Webhooks.Overdue > 0)
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("A webhook’s events are late."),
                Translatable(
                    "Find it on the Webhooks page. If it does not catch up, its receiver needs to respond faster."
                )
            );
        }

        if (status.Shows(ProductModule.Permits) && stored.FailedSchedules.Count > 0)
        {
            yield return Findings.Create(
                Queues,
                Warning,
                Translatable("A schedule has failed."),
                Translatable("See Permits › Schedules for the cause."),
                string.Join(", ", stored.FailedSchedules)
            );
        }
    }

    private static IEnumerable<Finding> CheckPersonalData(StatusReport status)
    {
        if (status.Stored is { FailingErasures: > 0 and var count })
        {
            yield return Findings.Create(
                PersonalData,
                Warning,
                TranslatablePlural("{count} erasure keeps failing.", "{count} erasures keep failing.", count),
                Translatable("Search the log for ErasureJob (in a cluster, the silos’ logs). Retries are automatic.")
            );
        }
    }

    private static Finding DescribeJobProblem(ProcessInfo process, JobProblem problem)
    {
        if (problem is { Job: nameof(Printing.PrintMailbox), SignInError: { } signInError })
        {
            return Findings.Create(
                Queues,
                Error,
                Translatable("Printing by email has stopped, because signing in to the mailbox fails."),
                Translatable("Check the Mailbox settings, and whether the password or secret has expired."),
                signInError
            );
        }

        var job = problem.Job;
        var message = problem.Kind switch
        {
            JobProblemKind.Stalled => Translatable("The background job {job} is stalled.", job),
            JobProblemKind.SkippedItems => Translatable(
                "The background job {job} skipped items that it could not process.",
                job
            ),
            _ => Translatable("The background job {job} keeps failing.", job),
        };
        var remedy = Translatable("Search the log of the process {process} for {job}.", process.Name, job);
        var detail = problem.Error is null ? null : $"{problem.Count} × {problem.Error}";
        return Findings.Create(Queues, Warning, message, remedy, detail);
    }

    private static Finding DescribeAnonymisation(ScheduledAnonymisation scheduled) =>
        Findings.Create(
            Campaigns,
            Warning,
            Translatable(
                "The event {slug} is unused and will be anonymised on {date}.",
                scheduled.Campaign,
                $"{scheduled.At:yyyy-MM-dd}"
            ),
            Translatable("Export what you still need, or postpone the anonymisation in the event’s settings."),
            $"/console/campaigns/{scheduled.Campaign}/settings"
        );

    private static Finding DescribeSpeedWarning(SpeedWarning warning) =>
        Findings.Create(
            Readers,
            Warning,
            Translatable(
                "The scanner “{name}” of the event {slug} scanned faster than people can walk.",
                warning.ReaderName,
                warning.Campaign
            ),
            Translatable(
                "Its link may have leaked. In the event’s list of scanners, void its scans or dismiss the warning."
            ),
            $"/console/campaigns/{warning.Campaign}/readers"
        );

    private static IEnumerable<Finding> CheckWalletCertificate(StatusReport status)
    {
        const int NoticeDays = 30;
        if (status.WalletCertificateExpiresAt is not { } expiry || expiry > status.At.AddDays(NoticeDays))
        {
            yield break;
        }

        var message =
            expiry > status.At
                ? Translatable("The certificate for Wallet passes expires within {days} days.", NoticeDays)
                : Translatable("The certificate for Wallet passes has expired, so tickets no longer offer them.");
        yield return Findings.Create(
            Campaigns,
            Warning,
            message,
            Translatable("Renew it with Apple, replace the file in Wallet:Certificate, and restart Actors.")
        );
    }

    private static IEnumerable<Finding> CheckBackup(StatusReport status, StoredStatus stored)
    {
        if (stored.LastBackup is null || status.At - stored.LastBackup.At > s_maxBackupAge)
        {
            yield return Findings.Create(
                Backup,
                Warning,
                Translatable("No backup was recorded in the last two days."),
                Translatable("Make a backup now and schedule one every night. See “How to back up”.")
            );
        }

        if (stored.SecretsAreUnencrypted)
        {
            yield return Findings.Create(
                Backup,
                Warning,
                Translatable("Keys and other secrets are not encrypted in the database and its backups."),
                Translatable(
                    "Stop all processes, set Secrets:Key to the same long passphrase in each, and start them again."
                )
            );
        }
    }
}
