using Actors.Api.Operations;

namespace Actors.Api.StaffConsole.Home;

/// <summary>Collects the content of the home page from the modules.</summary>
internal sealed class TodayService(
    IEnumerable<IHomeContributor> contributors,
    StatusService status,
    PollCache cache,
    SetupChecklist checklist,
    OrganisationProvider organisations
)
{
    /// <summary>Reads today's content. While the silo or the database is down, it has only the status.</summary>
    public async Task<Today> GetAsync(Caller caller, CancellationToken cancellationToken)
    {
        var organisation = organisations.Current;
        var report = caller.HasScope(Scopes.ConsoleRead) ? await GetStatusAsync(caller, cancellationToken) : null;
        if (report is { GrainsAnswer: false } or { Stored: null })
        {
            return new Today([], report, []);
        }

        var summaries = new List<IHomeSummary>();
        foreach (var contributor in contributors.Where(contributor => organisation.IsEnabled(contributor.Product)))
        {
            if (await contributor.LoadAsync(caller, cancellationToken) is { } summary)
            {
                summaries.Add(summary);
            }
        }

        var hasBackup = HasSafeBackup(report);
        return new Today(summaries, report, await checklist.ListAsync(caller, hasBackup, cancellationToken));
    }

    /// <summary>Lists the status findings that the home page shows.</summary>
    public IEnumerable<Finding> ListFindings(Caller caller, Today today)
    {
        IEnumerable<Finding> findings = today.Status?.Findings ?? [];

        // Backups are the job of administrators. Until there is real data, a step of their checklist is enough.
        var showsChecklist = today is { SetupSteps.Count: > 0, IsPastFirstSteps: false };
        if (!caller.HasScope(Scopes.Admin) || (showsChecklist && !HasSafeBackup(today.Status)))
        {
            findings = findings.Where(finding =>
                finding is not { Subject: StatusSubjects.Backup, Level: FindingLevel.Warning }
            );
        }

        foreach (var contributor in contributors)
        {
            findings = contributor.CondenseFindings(findings, today);
        }

        return findings;
    }

    private static bool HasSafeBackup(StatusReport? status) =>
        status?.Stored is { LastBackup: not null, BackupsShareTheDisk: false };

    /// <summary>
    /// The status counts every queue, so open consoles share it. The scopes are the key, because they determine which
    /// events it may mention.
    /// </summary>
    private Task<StatusReport> GetStatusAsync(Caller caller, CancellationToken cancellationToken) =>
        cache.ReadAsync(
            caller,
            string.Join(' ', caller.Scopes),
            cancel => status.GetStatusAsync(caller, cancel),
            cancellationToken
        );
}
