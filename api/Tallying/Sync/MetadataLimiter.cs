namespace Actors.Api.Tallying;

/// <summary>
/// Rate-limits metadata reads to stop a reader from downloading all metadata. Every reader knows all certificate
/// UUIDs and can fabricate scans, so neither proves that a ticket was shown. Only the rate reveals a bulk download.
/// </summary>
internal static class MetadataLimiter
{
    /// <summary>Counts a read against the reader's quota, and audits it if it is over the quota.</summary>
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

        var excess = new AuditEvent(
            Who: $"reader {ReaderRules.GetPublicId(reader.Id)} {reader.Name}",
            Address: http.Connection.RemoteIpAddress?.ToString() ?? "",
            What: "read metadata over the limit",
            About: reader.Campaign,
            Outcome: "429"
        );
        await http.RequestServices.GetRequiredService<AuditTrail>().AddFailedAttemptAsync(excess);
        return http.TooManyAttempts(wait.Value, TallyProblems.TooManyReads);
    }
}
