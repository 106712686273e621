namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the searches for dossiers.</summary>
internal sealed class DossierSearchService(
    DossierSearchStore store,
    DossierQueries dossiers,
    FigureStore figures,
    DossierLinkProvider linkProvider,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    public async Task<ListPage<DossierSummary>> SearchDossiersAsync(
        Caller caller,
        DossierSearch search,
        ListQuery query,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PermitScopes.Read);
        if (search is { On: not null, Show: not DossierSelection.Pending })
        {
            throw ProblemException.ForField("on", Translatable("'on' can be used only with 'show=pending'."));
        }

        await access.RecordReadAsync(PermitAudit.ViewDossiers);
        var bounded = search with { From = Clamp(search.From), To = Clamp(search.To), On = Clamp(search.On) };
        var page = await store.SearchAsync(bounded, query, calendar, time.GetUtcNow(), cancellationToken);
        var links = await linkProvider.GetAsync(cancellationToken);
        return page.Select(dossier => DossierSummary.From(dossier, links, language));
    }

    /// <inheritdoc cref="FigureStore.FindListsCompleteFromAsync"/>
    public Task<DateOnly?> FindCompleteFromAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return figures.FindListsCompleteFromAsync(cancellationToken);
    }

    /// <summary>Returns the departments that have dossiers, except that of the dossiers without one.</summary>
    public async Task<DossierGroup[]> ListDepartmentsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        return [.. counts.Select(count => count.Group).Where(group => group.Id != "").DistinctBy(group => group.Id)];
    }

    /// <summary>The first and the last day of the calendar have no start or end in every time zone.</summary>
    private static DateOnly? Clamp(DateOnly? day) =>
        day is { } given
            ? DateOnly.FromDayNumber(Math.Clamp(given.DayNumber, 2, DateOnly.MaxValue.DayNumber - 3))
            : null;
}
