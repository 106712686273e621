using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Detects problems in a status report and suggests remedies.</summary>
internal static class StatusRules
{
    public const string Processes = "processes";
    public const string Storage = "storage";
    public const string Queues = "queues";
    public const string Backup = "backup";

    private const int MaxClockSkewSeconds = 5;
    private const long MinFreeBytes = 1_000_000_000;
    private static readonly TimeSpan s_maxBackupAge = TimeSpan.FromDays(2);

    public static IEnumerable<Finding> Evaluate(StatusReport status) =>
        [
            .. CheckStorage(status),
            .. CheckProcesses(status),
            .. status.Stored is { } stored ? CheckQueues(status, stored).Concat(CheckBackup(status, stored)) : [],
            .. GetRunningProcesses(status).SelectMany(process => process.JobProblems ?? [], DescribeJobProblem),
        ];

    private static bool IsStandalone(StatusReport status) => status.Processes[0].Role is ProcessRole.Standalone;

    private static IEnumerable<ProcessInfo> GetRunningProcesses(StatusReport status) =>
        status.Processes.Where(process => !process.IsSilentAt(status.At));

    private static IEnumerable<Finding> CheckProcesses(StatusReport status)
    {
        if (!status.GrainsAnswer)
        {
            yield return new(
                Processes,
                Error,
                new(
                    "The silo does not answer: scans, prints and messages wait.",
                    "Le silo ne répond pas : scans, impressions et messages attendent."
                ),
                IsStandalone(status)
                    ? new(
                        "If this lasts a minute, read the server’s log and restart it.",
                        "Si cela dure une minute, lisez le journal du serveur et redémarrez-le."
                    )
                    : new(
                        "Start the silos, and check that this server reaches their port Cluster:Gateway.",
                        "Démarrez les silos, et vérifiez que ce serveur atteint leur port Cluster:Gateway."
                    )
            );
        }

        // Include processes that seem to have stopped. If a process's clock is behind, its heartbeats look old although
        // it is running.
        var skewed = status.Processes.Where(process => Math.Abs(process.ClockAheadSeconds) > MaxClockSkewSeconds);
        foreach (var process in skewed)
        {
            var seconds = Math.Abs(process.ClockAheadSeconds);
            var isAhead = process.ClockAheadSeconds > 0;
            yield return new(
                Processes,
                Warning,
                new(
                    $"The clock of {process.Name} is {seconds:0} s {(isAhead ? "ahead of" : "behind")} the database’s.",
                    $"L’horloge de {process.Name} {(isAhead ? "avance" : "retarde")} de {seconds:0} s sur celle de la base de données."
                ),
                new("Have both machines follow NTP.", "Synchronisez les deux machines par NTP.")
            );
        }

        foreach (var process in status.Processes.Except(GetRunningProcesses(status)))
        {
            yield return new(
                Processes,
                Warning,
                new(
                    $"The process {process.Name} has gone silent.",
                    $"Le processus {process.Name} ne donne plus signe de vie."
                ),
                new(
                    "Read its log and start it again. If it is no longer needed, forget it.",
                    "Lisez son journal et relancez-le. S’il n’est plus utile, oubliez-le."
                )
            );
        }

        if (GetRunningProcesses(status).DistinctBy(process => process.Version).Skip(1).Any())
        {
            yield return new(
                Processes,
                Warning,
                new("The processes run different versions.", "Les processus n’ont pas tous la même version."),
                new("Finish the upgrade.", "Terminez la mise à jour.")
            );
        }
    }

    private static IEnumerable<Finding> CheckStorage(StatusReport status)
    {
        if (status.Stored is null || status.WriteProblem is not null)
        {
            yield return new(
                Storage,
                Error,
                status.Stored is null
                    ? new("The database does not answer.", "La base de données ne répond pas.")
                    : new("The database takes no writes.", "La base de données refuse les écritures."),
                IsStandalone(status)
                    ? new(
                        "Check the disk and make room; the server goes on by itself. If a file is damaged, restore a backup.",
                        "Vérifiez le disque et faites de la place ; le serveur reprend seul. Si un fichier est abîmé, restaurez une sauvegarde."
                    )
                    : new(
                        "Check that PostgreSQL runs, has room and can be reached. Nothing has to be restarted here.",
                        "Vérifiez que PostgreSQL tourne, a de la place et est joignable. Rien n’est à redémarrer ici."
                    ),
                status.WriteProblem
            );
        }

        var requiredBytes = Math.Max(MinFreeBytes, IsStandalone(status) ? 2 * (status.Stored?.DatabaseBytes ?? 0) : 0);
        foreach (var process in GetRunningProcesses(status).Where(process => process.FreeBytes < requiredBytes))
        {
            var gigabytes = Math.Ceiling(requiredBytes / 1e9);
            yield return new(
                Storage,
                Warning,
                new($"The disk of {process.Name} is nearly full.", $"Le disque de {process.Name} est presque plein."),
                new(
                    $"Make room or enlarge it until {gigabytes} GB are free.",
                    $"Faites de la place ou agrandissez-le pour garder {gigabytes} Go libres."
                ),
                process.DataPath
            );
        }
    }

    private static IEnumerable<Finding> CheckQueues(StatusReport status, StoredStatus stored)
    {
        if (stored.Mail.Waiting > 0 && !GetRunningProcesses(status).Any(process => process.SendsMail))
        {
            yield return new(
                Queues,
                Error,
                new(
                    "Mails wait, but no process sends them.",
                    "Des courriels attendent, mais aucun processus ne les envoie."
                ),
                new(
                    "Set Mail:Host and Mail:From (in a cluster, for the silos), leave Mail:Enabled on, then restart.",
                    "Réglez Mail:Host et Mail:From (en grappe, pour les silos), activez Mail:Enabled, puis redémarrez."
                )
            );
        }
        else if (stored.Mail is { Retrying: > 0 } or { Overdue: > 0 } or { Failed: > 0 })
        {
            yield return new(
                Queues,
                Warning,
                new("Some mails are late or were refused.", "Des courriels sont en retard ou ont été refusés."),
                new(
                    "Send a test mail on the page Settings. If it arrives, the server’s log says why the others did not.",
                    "Envoyez un courriel d’essai depuis la page Réglages. S’il arrive, le journal du serveur dit pourquoi les autres ont échoué."
                )
            );
        }

        if (stored.TicketMails.Overdue > 0)
        {
            yield return new(
                Queues,
                Warning,
                new(
                    "Ticket emails have made no progress for 15 minutes.",
                    "L’envoi des billets par courriel n’avance plus depuis 15 minutes."
                ),
                new(
                    "Check Mail:Host and Mail:Enabled (in a cluster, for the API processes too), then read the log.",
                    "Vérifiez Mail:Host et Mail:Enabled (en grappe, aussi pour les processus API), puis le journal."
                )
            );
        }

        if (stored.Push is { Retrying: > 0 } or { Overdue: > 0 })
        {
            yield return new(
                Queues,
                Warning,
                new("Some notifications are late.", "Des notifications sont en retard."),
                new(
                    "They are tried again. If this lasts, send a test notification on the page Settings.",
                    "Elles seront renvoyées. Si cela dure, envoyez une notification d’essai depuis la page Réglages."
                )
            );
        }

        if (stored.Webhooks.Retrying > 0)
        {
            yield return new(
                Queues,
                Warning,
                new("A webhook cannot deliver its events.", "Un webhook ne peut pas remettre ses événements."),
                new("Read why on the page Webhooks.", "Lisez pourquoi sur la page Webhooks.")
            );
        }
        else if (stored.Webhooks.Overdue > 0)
        {
            yield return new(
                Queues,
                Warning,
                new("A webhook’s events are late.", "Les événements d’un webhook sont en retard."),
                new(
                    "Find it on the page Webhooks. If it does not catch up, its receiver has to answer faster.",
                    "Repérez-le sur la page Webhooks. S’il ne rattrape pas son retard, son destinataire doit répondre plus vite."
                )
            );
        }

        if (stored.FailedSchedules.Count > 0)
        {
            yield return new(
                Queues,
                Warning,
                new("A schedule has failed.", "Une tâche planifiée a échoué."),
                new(
                    "Read why under Work permits, Schedules.",
                    "Lisez pourquoi sous Permis de travail, Tâches planifiées."
                ),
                string.Join(", ", stored.FailedSchedules)
            );
        }
    }

    private static Finding DescribeJobProblem(ProcessInfo process, JobProblem problem)
    {
        var job = problem.Job;
        Bilingual message = problem.Kind switch
        {
            JobProblemKind.Stalled => new(
                $"The background job {job} is stalled.",
                $"La tâche de fond {job} est bloquée."
            ),
            JobProblemKind.SkippedItems => new(
                $"The background job {job} skipped items that it could not process.",
                $"La tâche de fond {job} a ignoré des éléments qu’elle n’a pas pu traiter."
            ),
            _ => new($"The background job {job} keeps failing.", $"La tâche de fond {job} échoue de façon répétée."),
        };
        var remedy = new Bilingual(
            $"Search the log of the process {process.Name} for {job}.",
            $"Cherchez {job} dans le journal du processus {process.Name}."
        );
        var detail = problem.Error is null ? null : $"{problem.Count} × {problem.Error}";
        return new(Queues, Warning, message, remedy, detail);
    }

    private static IEnumerable<Finding> CheckBackup(StatusReport status, StoredStatus stored)
    {
        if (stored.LastBackup is null || status.At - stored.LastBackup.At > s_maxBackupAge)
        {
            yield return new(
                Backup,
                Warning,
                new(
                    "No backup was recorded in the last two days.",
                    "Aucune sauvegarde n’a été déclarée ces deux derniers jours."
                ),
                new(
                    "Make one, and have it run every night: see “How to back up”.",
                    "Faites-en une, et planifiez-la chaque nuit : voir « Comment sauvegarder »."
                )
            );
        }
    }
}
