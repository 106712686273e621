namespace Actors.Api.Tallying.Sources;

/// <summary>Makes a batch safe to send again even if its rows have no UUIDs.</summary>
internal static class BatchRowIds
{
    /// <summary>
    /// Replaces a row's random UUID with one that is derived from the request's idempotency key, and from the row's line
    /// and content. Because the content counts, reusing a key for other rows never overwrites an earlier certificate.
    /// </summary>
    public static BatchRow Derive(BatchRow row, string idempotencyKey, CertificateSecret secret)
    {
        if (row is not { HasRandomId: true, Body: { } body })
        {
            return row;
        }

        var content = body.GetFingerprint(idempotencyKey, row.Line);
        return row with { Id = secret.GetAttendeeId($"batch:{content}") };
    }
}
