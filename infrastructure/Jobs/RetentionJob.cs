namespace Actors.Jobs;

/// <summary>
/// The base class for jobs that delete data by its age. They run every hour, but not while the date is in doubt.
/// </summary>
public abstract class RetentionJob(JobScheduler scheduler, TimeProvider time, ILogger logger)
    : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private protected sealed override bool NeedsTrustedDate => true;
}
