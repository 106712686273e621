namespace Actors.Api.Printing;

/// <summary>Queues single badges, if the terminal can print and the caller is within the limit.</summary>
internal sealed class BadgeRequestQueue(
    IGrainFactory grains,
    BadgeJobStore jobs,
    ActionLimiter limiter,
    TimeProvider time
)
{
    /// <summary>How many badges one reader, token or user can request in ten minutes.</summary>
    public const int MaxRequests = 60;

    private static readonly ActionLimit s_requestLimit = ActionLimit.ForRequests("badges", MaxRequests);

    public async Task<QueuedBadge> AddAsync(
        Caller caller,
        BadgePairing pairing,
        Guid certificate,
        Guid requestId,
        CancellationToken cancellationToken
    )
    {
        var id = BadgeJob.GetId(certificate, requestId);
        if (await jobs.FindAsync(id, cancellationToken) is not null)
        {
            return new QueuedBadge(id);
        }

        // Refuse instead of queuing. Staff press the button again when nothing comes out, and would get every copy.
        if (BadgeProblems.FromStatus(await GetStatusAsync(pairing.Terminal)) is { } problem)
        {
            throw new ProblemException(problem);
        }

        await limiter.CountAsync(caller, s_requestLimit, cancellationToken);
        var job = new BadgeJob(id, pairing.Campaign, certificate, pairing.Terminal, pairing.Format, time.GetUtcNow());
        await jobs.AddAsync([job], cancellationToken);
        WakeDispatcher();
        return new QueuedBadge(id);
    }

    /// <summary>Does not wait, because a background job repeats the call every few seconds.</summary>
    public void WakeDispatcher() => grains.GetBadgeDispatcherGrain().WakeAsync().Ignore();

    public async Task<BadgePrinterStatus> GetStatusAsync(string terminal)
    {
        var info = await grains.GetTerminalGrain(terminal).GetAsync();
        if (!info.IsConnected)
        {
            return BadgePrinterStatus.Offline;
        }

        // The printer's last reported fault may be long over. Only a job that is stopped now is reliable.
        var stopped = info.Jobs.Take(info.OpenJobs).FirstOrDefault(job => job.Progress.State is PrintState.Stopped);
        return stopped switch
        {
            null => BadgePrinterStatus.Ready,
            { Progress.Reason: "paper-out" } => BadgePrinterStatus.OutOfPaper,
            _ => BadgePrinterStatus.Stopped,
        };
    }
}
