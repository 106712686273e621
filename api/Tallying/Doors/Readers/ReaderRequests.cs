namespace Actors.Api.Tallying.Doors;

/// <summary>Identifies the reader behind a request from a reader page.</summary>
public static class ReaderRequests
{
    /// <summary>
    /// Looks up a reader by UUID. Returns an error instead if the reader is unknown, expired or not valid yet.
    /// </summary>
    /// <param name="isPartOfScan">Whether a door makes this request as it scans, so that it must cost no query.</param>
    public static async Task<(ReaderInfo? Reader, Problem? Problem)> FindValidReaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time,
        bool isPartOfScan = false
    )
    {
        var access = await grains.FindAccessAsync(uuid, mayUseCache: isPartOfScan);
        return TallyProblems.FromStatus(ReaderRules.GetAccessStatus(access, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (access!.Reader, null);
    }

    /// <summary>
    /// Like <see cref="FindValidReaderAsync"/>, but also returns a reader whose link has ended by itself. Such a reader
    /// may still upload what it recorded before then, and must get no data in return.
    /// </summary>
    internal static async Task<(ReaderAccess? Access, Problem? Problem)> FindUploaderAsync(
        this IGrainFactory grains,
        string? uuid,
        TimeProvider time
    )
    {
        var access = await grains.FindAccessAsync(uuid, mayUseCache: true);
        return TallyProblems.FromStatus(ReaderRules.GetValidityStatus(access?.Reader, time.GetUtcNow())) is { } problem
            ? (null, problem)
            : (access, null);
    }

    /// <summary>Runs a handler if the reader is valid, and otherwise returns the error.</summary>
    internal static async Task<IResult> WithValidReaderAsync(
        this IGrainFactory grains,
        TimeProvider time,
        string? uuid,
        Func<ReaderInfo, Task<IResult>> handler
    )
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time);
        return reader is null ? problem!.ToResult() : await handler(reader);
    }

    /// <summary>Like <see cref="WithValidReaderAsync"/>, for a request that a door makes as it scans.</summary>
    internal static async Task<IResult> WithScanningReaderAsync(
        this IGrainFactory grains,
        TimeProvider time,
        string? uuid,
        Func<ReaderInfo, Task<IResult>> handler
    )
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time, isPartOfScan: true);
        return reader is null ? problem!.ToResult() : await handler(reader);
    }

    /// <summary>Returns the reader's identity for the audit log, which must not contain its UUID.</summary>
    public static Caller ToCaller(this ReaderInfo reader, HttpContext http) =>
        new Caller(TallyAuditSubjects.GetActorId(ReaderRules.GetPublicId(reader.Id)), reader.Name, []).WithRequest(
            http
        );

    private static async Task<ReaderAccess?> FindAccessAsync(
        this IGrainFactory grains,
        string? uuid,
        bool mayUseCache
    ) => Uuids.TryParse(uuid, out var id) ? await grains.GetReaderGrain(id).GetAccessAsync(mayUseCache) : null;
}
