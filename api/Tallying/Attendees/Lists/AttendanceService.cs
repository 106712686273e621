namespace Actors.Api.Tallying.Attendees;

/// <summary>Reports on a campaign's attendance: its counts, latest scans and open conflicts.</summary>
internal sealed class AttendanceService(
    AttendanceStore store,
    CampaignOverviewStore overviews,
    ArrivalStore arrivals,
    BreakdownCompleter breakdowns,
    AttendeeListReader lists,
    PollCache cache,
    CampaignActions actions
)
{
    private const int FeedLength = 8;

    private static readonly TimeSpan s_largeListCountLifetime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_largeTotalsLifetime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_largeDayTotalsLifetime = TimeSpan.FromSeconds(10);

    /// <summary>Counts the attendees by status. List them first, because that brings the index up to date.</summary>
    /// <param name="filters">The zone, day and ticket type. The status is ignored.</param>
    /// <param name="isLargeList">Whether to accept counts that are up to 30 seconds old, to limit the load.</param>
    public async Task<AttendeeStatusCounts> CountByStatusAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        bool isLargeList,
        CancellationToken cancellationToken
    )
    {
        filters = filters with { Status = null };
        var filter = await lists.CreateFilterAsync(caller, slug, filters);
        var key = (slug, filters, isLargeList);
        return isLargeList
            ? await cache.ReadAsync(caller, key, s_largeListCountLifetime, CountAsync, cancellationToken)
            : await cache.ReadAsync(caller, key, CountAsync, cancellationToken);

        Task<AttendeeStatusCounts> CountAsync(CancellationToken cancel) =>
            store.CountByStatusAsync(slug, filter, cancel);
    }

    /// <summary>Returns the totals and the arrivals, without the breakdown.</summary>
    public Task<Attendance> GetAttendanceAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    ) =>
        lists.ReadFilteredAsync<Attendance>(
            caller,
            slug,
            filters,
            totals =>
                PollLifetimes.GetLifetime(
                    totals.People,
                    string.IsNullOrEmpty(filters.Day) ? s_largeTotalsLifetime : s_largeDayTotalsLifetime
                ),
            (filter, cancel) => store.GetAttendanceAsync(slug, filter, cancel),
            cancellationToken
        );

    /// <summary>Returns whether any day has an attendee. Read the totals first, to update the index.</summary>
    public async Task<bool> HasAttendeesAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await store.HasMoreThanAsync(slug, count: 0, cancellationToken);
    }

    /// <summary>Returns the attendance by zone, day and ticket type.</summary>
    public Task<IReadOnlyList<AttendanceCount>> GetBreakdownAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    ) =>
        lists.ReadFilteredAsync(
            caller,
            slug,
            filters,
            getLifetime: null,
            async (filter, cancel) =>
                await breakdowns.CompleteAsync(
                    slug,
                    filter,
                    await store.GetBreakdownAsync(slug, filter, cancel),
                    cancel
                ),
            cancellationToken
        );

    /// <inheritdoc cref="ArrivalStore.FindRowsCompleteFromAsync"/>
    public async Task<DateOnly?> FindCompleteFromAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await arrivals.FindRowsCompleteFromAsync(slug, cancellationToken);
    }

    /// <summary>Returns the latest scans, newest first. It works even while the attendee list is behind.</summary>
    public async Task<IReadOnlyList<LatestScan>> ListLatestScansAsync(
        Caller caller,
        string slug,
        bool refusedOnly,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var scans = await cache.ReadAsync(
            caller,
            (slug, refusedOnly),
            cancel => overviews.ListLatestScansAsync(slug, refusedOnly, FeedLength, cancel),
            cancellationToken
        );
        await access.RecordReadAsync(TallyAudit.ViewScans);
        return scans;
    }

    public async Task<ListPage<OpenConflict>> ListOpenConflictsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var conflicts = await lists.ReadCachedAsync(
            caller,
            slug,
            query,
            getLifetime: null,
            cancel => store.ListConflictsAsync(slug, query, cancel),
            cancellationToken
        );
        await access.RecordReadAsync(TallyAudit.ViewConflicts);
        return conflicts;
    }

    /// <summary>
    /// Lists the metadata keys that the campaign's certificates use. Staff choose from this list which keys readers may
    /// see.
    /// </summary>
    public async Task<IReadOnlyList<string>> ListMetadataNamesAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return
        [
            .. (await store.ListMetadataNamesAsync(slug, cancellationToken)).Take(SaveCampaign.MaxGatesOrMetadataKeys),
        ];
    }
}
