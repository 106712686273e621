namespace Actors.Api.Tallying.Doors;

/// <summary>Identifies the reader behind a request from a reader page.</summary>
public static class ReaderRequests
{
    /// <summary>
    /// Looks up a reader by UUID. Returns an error instead if the reader is unknown, expired or not valid yet.
    /// </summary>
    public static async Task<(ReaderInfo? Reader, Problem? Problem)> FindValidReaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time
    )
    {
        var reader = Uuids.TryParse(uuid, out var id) ? await grains.GetReaderGrain(id).GetAsync() : null;
        return TallyProblems.FromStatus(ReaderRules.GetValidityStatus(reader, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (reader, null);
    }

    /// <summary>Returns the reader's identity for the audit log, which must not contain its UUID.</summary>
    public static Caller ToCaller(this ReaderInfo reader, HttpContext http) =>
        new Caller(TallyAuditSubjects.GetActorId(ReaderRules.GetPublicId(reader.Id)), reader.Name, []).WithRequest(
            http
        );
}
