using System.Runtime.CompilerServices;
using Actors.Api.Tallying;

namespace Actors.Api.Permits;

/// <summary>What the staff and programs do with dossiers, alerts, reports and schedules.</summary>
internal sealed class PermitService(
    IGrainFactory grains,
    DossierStore dossiers,
    AlertStore alerts,
    ReportStore reports,
    RunStore runs,
    PermitStore permits,
    Dashboards dashboards,
    CertificateLinks links,
    WorkCalendar calendar,
    AuditTrail audit,
    IOptions<PermitOptions> options,
    TimeProvider time
)
{
    public const int MaxComment = 2_000;
    private const int Runs = 20;

    /// <summary>Below which address the workbooks are.</summary>
    public string Downloads => $"/api/{options.Value.Prefix}";

    /// <summary>Takes a dossier as the source has it; the same again changes nothing.</summary>
    /// <param name="isBulk">Whether it is part of an import, which <see cref="ImportAsync"/> audits as a whole.</param>
    public Task<SaveDossierStatus> SaveDossierAsync(Caller caller, Dossier dossier, bool isBulk)
    {
        caller.Needs(Scopes.PermitsWrite);
        var grain = grains.GetDossierGrain(dossier.Key);
        return isBulk
            ? grain.SaveAsync(dossier, isBulk)
            : audit.DoCountedAsync(caller, Scopes.PermitsWrite, collection: "", dossier.Key, () =>
                grain.SaveAsync(dossier, isBulk)
            );
    }

    /// <summary>Runs an import of dossiers and records its counts in the audit log.</summary>
    public Task<ImportReport> ImportAsync(Caller caller, Func<Task<ImportReport>> import) =>
        audit.DoAsync(caller, Scopes.PermitsWrite, about: "", import, static report =>
            $"{report.Saved} saved, {report.RefusedCount} refused"
        );

    /// <summary>What is kept of a dossier, and its alerts.</summary>
    public async Task<DossierInfo> GetDossierAsync(Caller caller, string key)
    {
        caller.Needs(Scopes.PermitsRead);
        var dossier = await GrainOf(key).GetAsync() ?? throw new ProblemException(PermitProblems.DossierUnknown);
        await audit.AddAccessAsync(caller, subject: key);
        return dossier;
    }

    /// <summary>Forgets a dossier with its alerts and its permit.</summary>
    public Task<bool> DeleteDossierAsync(Caller caller, string key) =>
        audit.DoAsync(caller, Scopes.PermitsWrite, key, async () =>
            await GrainOf(key).DeleteAsync() ? true : throw new ProblemException(PermitProblems.DossierUnknown)
        );

    /// <summary>Dossiers of which the source said something that cannot be.</summary>
    public async ValueTask<ImmutableArray<FaultyDossier>> ListFaultyAsync(
        Caller caller,
        string? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        await audit.AddAccessAsync(caller);
        return await dossiers.FaultyAsync(after, limit, cancellationToken);
    }

    public async Task<ListPage<FaultyDossier>> SearchFaultyAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        await audit.AddAccessAsync(caller);
        return await dossiers.SearchFaultyAsync(query, cancellationToken);
    }

    /// <summary>Issues a permit as a signed QR code that the readers of a campaign check.</summary>
    public Task<(Guid Id, CertificateLink Link)> IssueAsync(Caller caller, string key, string campaign) =>
        audit.DoAsync(caller, Scopes.PermitsWrite, key, async () =>
        {
            caller.Needs(Scopes.TallyWrite);
            if (!Texts.IsSlug(campaign))
            {
                throw new ProblemException(PermitProblems.CampaignUnknown);
            }

            var outcome = await GrainOf(key).IssueAsync(campaign);
            return outcome.Status switch
            {
                IssueStatus.UnknownDossier => throw new ProblemException(PermitProblems.DossierUnknown),
                IssueStatus.UnknownCampaign => throw new ProblemException(PermitProblems.CampaignUnknown),
                IssueStatus.NotValid => throw new ProblemException(PermitProblems.NotValid),
                _ => (outcome.Certificate!.Id, await links.OfAsync(caller, campaign, outcome.Certificate.Id)),
            };
        });

    /// <summary>Alerts, the oldest first.</summary>
    /// <param name="after">The last one of the page before, or null.</param>
    public async ValueTask<ImmutableArray<PermitAlert>> ListAlertsAsync(
        Caller caller,
        AlertFilter filter,
        PermitAlert? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        Check(filter.Code);
        await audit.AddAccessAsync(caller);
        return await alerts.ListAsync(filter, after, limit, cancellationToken);
    }

    public async Task<ListPage<AlertBody>> SearchAlertsAsync(
        Caller caller,
        AlertSearch search,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        Check(search.Code);
        await audit.AddAccessAsync(caller);
        return (await alerts.SearchAsync(search, query, time.GetUtcNow(), cancellationToken)).Select(AlertBody.Of);
    }

    /// <summary>All open alerts, in pages.</summary>
    public async IAsyncEnumerable<ImmutableArray<PermitAlert>> OpenAlertsAsync(
        Caller caller,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        await audit.AddAccessAsync(caller);
        await foreach (var page in alerts.PagesAsync(new AlertFilter(IsOpen: true), cancellationToken))
        {
            yield return page;
        }
    }

    /// <summary>Notes that an alert was handled, a comment, or until when nobody wants to see it.</summary>
    public Task<PermitAlert> ChangeAlertAsync(Caller caller, string key, int code, ChangeAlertBody body) =>
        audit.DoAsync(caller, Scopes.PermitsWrite, $"{key}/{code}{Describe(body)}", async () =>
        {
            if (
                body.Comment is { } comment
                && (comment.Length > MaxComment || comment.Contains('\0', StringComparison.Ordinal))
            )
            {
                throw new ProblemException(
                    Problem.Invalid,
                    $"A comment has {MaxComment} characters at most, and no NUL."
                )
                {
                    French = $"Un commentaire compte au plus {MaxComment} caractères, sans caractère nul.",
                };
            }

            var change = new ChangeAlert((AlertCode)code, caller.Name, body.Handled, body.Comment, body.SnoozedUntil);
            return
                DossierReader.IsKey(key)
                && Enum.IsDefined(change.Code)
                && await grains.GetDossierGrain(key).ChangeAlertAsync(change) is { } alert
                ? alert
                : throw new ProblemException(PermitProblems.AlertUnknown);
        });

    /// <summary>Forgets all alerts with what was noted, and says how many there were.</summary>
    public Task<int> DeleteAlertsAsync(Caller caller, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.PermitsAdmin, "alerts", async () =>
        {
            var count = 0;
            await foreach (var page in alerts.PagesAsync(new AlertFilter(), cancellationToken))
            {
                string[] keys = [.. page.Select(alert => alert.Key).Distinct()];
                await FanOut.CountAsync(
                    keys,
                    options.Value.FanOut,
                    key => grains.GetDossierGrain(key).ForgetAlertsAsync(),
                    cancellationToken
                );
                count += page.Length;
            }

            return count;
        });

    /// <summary>How the departments do now.</summary>
    public async Task<Actors.Permits.Dashboard> GetOverviewAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.PermitsRead);
        return await dashboards.OfWeekBeforeAsync(calendar.DayOf(time.GetUtcNow()), cancellationToken);
    }

    /// <summary>Monthly reports from one month to another.</summary>
    public async Task<IReadOnlyList<ReportBody>> ListReportsAsync(
        Caller caller,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        return
        [
            .. (await reports.ListAsync(from, until, cancellationToken)).Select(report =>
                ReportBody.Of(report, Downloads)
            ),
        ];
    }

    /// <summary>The report of a month that is over; made now when it was not made yet.</summary>
    public async Task<StoredReport> GetReportAsync(
        Caller caller,
        string group,
        DateOnly month,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        if (month >= calendar.MonthOf(time.GetUtcNow()))
        {
            throw new ProblemException(
                PermitProblems.ReportUnknown,
                "Reports are of months that are over, such as 2026/1."
            );
        }

        await audit.AddAccessAsync(caller, subject: $"{month:yyyy-MM}");
        if (await reports.ReadAsync(group, month, cancellationToken) is { } known)
        {
            return known;
        }

        var department = (await dossiers.CountAsync(cancellationToken)).FirstOrDefault(count => count.Group.Id == group)
            ?? throw new ProblemException(PermitProblems.ReportUnknown, "No dossier is of this department.");
        await grains.GetReportGrain(new ReportKey(group, month)).ComputeAsync(department.Group.Label);
        return (await reports.ReadAsync(group, month, cancellationToken))!;
    }

    /// <summary>Who checked which permit, the latest first.</summary>
    public async ValueTask<ImmutableArray<PlacedLookup>> ListChecksAsync(
        Caller caller,
        long? number,
        long? before,
        int limit,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsAdmin);
        await audit.AddAccessAsync(caller);
        return await permits.LookupsAsync(number, before, limit, cancellationToken);
    }

    /// <summary>Schedules, when they run next, and their last runs.</summary>
    public async Task<IReadOnlyList<ScheduleBody>> ListSchedulesAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PermitsRead);
        return await Task.WhenAll(
            PermitJobs.All.Select(async name =>
            {
                var info = await grains.GetScheduleGrain(name).GetAsync();
                return new ScheduleBody(
                    name,
                    info.Cron,
                    info.IsRunning,
                    info.Next,
                    info.LastSuccess,
                    await runs.ListAsync(name, Runs, cancellationToken)
                );
            })
        );
    }

    /// <summary>Runs a schedule now, unless it runs already.</summary>
    public Task<Guid> RunScheduleAsync(Caller caller, string name) =>
        audit.DoAsync(caller, Scopes.PermitsAdmin, name, () =>
            PermitJobs.All.Contains(name)
                ? grains.GetScheduleGrain(name).RunAsync()
                : throw new ProblemException(
                    PermitProblems.ScheduleUnknown,
                    $"There are {string.Join(", ", PermitJobs.All)}."
                )
        );

    private static void Check(AlertCode? code)
    {
        if (code is { } given && !Enum.IsDefined(given))
        {
            throw new ProblemException(
                Problem.Invalid,
                $"code is one of {string.Join(", ", Enum.GetValues<AlertCode>().Select(known => (int)known))}."
            );
        }
    }

    /// <summary>For the security log, which does not get a comment's text.</summary>
    private string Describe(ChangeAlertBody body) =>
        string.Concat(
            body.Handled switch
            {
                true => " handled",
                false => " not handled",
                null => "",
            },
            body.Comment is null ? "" : " comment",
            body.SnoozedUntil is not { } until ? ""
                : until > time.GetUtcNow() ? $" snoozed until {calendar.DayOf(until):yyyy-MM-dd}"
                : " woken"
        );

    private IDossierGrain GrainOf(string key) =>
        DossierReader.IsKey(key)
            ? grains.GetDossierGrain(key)
            : throw new ProblemException(PermitProblems.DossierUnknown);
}
