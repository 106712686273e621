namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Rate-limits metadata reads, so that a reader cannot download the metadata of all attendees. It also limits a reader
/// that may read only what it has scanned, because a reader knows every certificate's UUID and could fake the scans.
/// </summary>
internal static class MetadataLimiter
{
    /// <summary>
    /// Counts a metadata read against the reader's quota. A read over the quota is written to the audit log.
    /// </summary>
    /// <returns>The 429 response, or null if the read is allowed.</returns>
    public static async Task<IResult?> LimitMetadataReadAsync(
        this HttpContext http,
        ReaderInfo reader,
        Guid certificate
    )
    {
        var grains = http.RequestServices.GetRequiredService<IGrainFactory>();
        var wait = await grains.GetMetadataQuotaGrain(reader.Id).AcquireAsync(certificate);
        if (wait is null)
        {
            return null;
        }

        var actor = TallyAuditSubjects.GetActorId(ReaderRules.GetPublicId(reader.Id));
        var excess = new AuditEvent(
            TallyAudit.LookUpOnReader,
            who: $"{actor} {reader.Name}",
            address: http.Connection.RemoteIpAddress?.ToString() ?? "",
            what: "read metadata over the limit",
            about: reader.Campaign,
            outcome: "429"
        )
        {
            ActorId = actor,
            Subjects = [TallyAuditSubjects.Campaign(reader.Campaign)],
        };
        await http.RequestServices.GetRequiredService<AuditTrail>().AddFailedAttemptAsync(excess);
        return http.CreateTooManyAttemptsResult(wait.Value, TallyProblems.TooManyMetadataReads);
    }
}
