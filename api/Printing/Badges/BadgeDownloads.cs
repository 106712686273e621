namespace Actors.Api.Printing;

/// <summary>Renders a badge when its terminal downloads it, so that no copy of an attendee's data is stored.</summary>
internal sealed class BadgeDownloads(IGrainFactory grains, BadgeJobStore jobs, BadgeRenderer renderer)
{
    /// <summary>
    /// Returns the PDF of a job. Returns null unless the job is unfinished, belongs to the calling terminal, and has a
    /// ticket that is still valid.
    /// </summary>
    /// <param name="terminal">The calling terminal, or null if the caller is not a terminal.</param>
    public async ValueTask<Stream?> OpenAsync(Guid jobId, string? terminal, CancellationToken cancellationToken)
    {
        var job = terminal is null ? null : await jobs.FindAsync(jobId, cancellationToken);
        if (job is null || job.Terminal != terminal)
        {
            return null;
        }

        var queued = await grains.GetTerminalGrain(job.Terminal).GetJobAsync(jobId);
        if (queued?.Progress.State is null or PrintState.Done or PrintState.Failed or PrintState.Cancelled)
        {
            return null;
        }

        var pdf = await renderer.RenderOneAsync(job.Campaign, job.Certificate, job.Format, cancellationToken);
        return pdf is null ? null : new MemoryStream(pdf, writable: false);
    }
}
