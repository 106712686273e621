namespace Actors.Permits;

/// <summary>The report of one department and month.</summary>
[Alias("actors.permits.report")]
public interface IReportGrain : IGrainWithStringKey
{
    /// <summary>Counts anew; when something is different the report has a new revision. Durable when it returns.</summary>
    [Alias("compute")]
    Task<ReportInfo> ComputeAsync(string groupLabel);

    /// <summary>Mails the report as it is stored; each revision once, however often this is asked. Null when there is none.</summary>
    [Alias("mail")]
    Task<ReportInfo?> MailAsync();
}

/// <summary>How a report stands.</summary>
/// <param name="Revision">1 for the first, and one more for each that says something else.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.report-info")]
public sealed record ReportInfo(int Revision, DateTimeOffset ComputedAt, DateTimeOffset? MailedAt);

/// <summary>Something that runs on a schedule: once at a time in the whole cluster, and once for all runs that were missed.</summary>
[Alias("actors.permits.schedule")]
public interface IScheduleGrain : IGrainWithStringKey
{
    /// <summary>Runs if it is time, and goes on with a run that a process left behind when it ended.</summary>
    [Alias("wake")]
    Task WakeAsync();

    /// <summary>Runs now. While it runs already nothing else begins, and the answer is that run.</summary>
    [Alias("run"), AtMostOnce]
    Task<Guid> RunAsync();

    [Alias("get")]
    Task<ScheduleInfo> GetAsync();
}

/// <summary>How a schedule stands.</summary>
/// <param name="Cron">When it runs: seconds, minutes, hours, days, months, days of the week.</param>
/// <param name="LastSuccess">Up to when what it is for was done, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.schedule-info")]
public sealed record ScheduleInfo(
    string Name,
    string Cron,
    bool IsRunning,
    DateTimeOffset? Next,
    DateTimeOffset? LastSuccess
);
